package org.chancery.console.inbox;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Location;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.router.RouterLink;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.chancery.console.access.People;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Screen;
import org.chancery.console.shell.ShardsLeftOut;
import org.chancery.console.shell.Texts;
import org.chancery.console.shell.Tick;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Bulk;
import org.chancery.engine.Duties;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.Inboxes;
import org.chancery.engine.Inboxes.Choices;
import org.chancery.engine.Inboxes.Next;
import org.chancery.engine.Shards;

/** The open tasks, next to the selected task. The filter, order, page, selection and task are in the URL. */
@Route("inbox")
@RolesAllowed({"CLERK", "SUPERVISOR", "APPLICANT"})
public class InboxView extends Screen implements BeforeEnterObserver {

    private static final long serialVersionUID = 1;

    private final transient Engine engine;
    private final transient Inboxes inboxes;
    private final transient TaskPanels panels;
    private final transient Refusals refusals;
    private final transient InboxWords words;
    private final boolean staff = isStaff();
    private final InboxTools tools;
    private final TaskList list;
    private final FoundCases cases;
    private final Div said = new Div();
    private final Div detail = new Div();
    private final RouterLink back;
    private transient InboxAddress address = InboxAddress.PLAIN;
    private transient Choices choices;

    public InboxView(
            Engine engine,
            Shards shards,
            Texts texts,
            ModelTexts models,
            OfficeTime time,
            People people,
            Clock clock,
            Refusals refusals,
            TaskPanels panels,
            LiveChanges live) {
        super(title());
        this.engine = engine;
        this.inboxes = engine.workplace().inboxes();
        this.panels = panels;
        this.refusals = refusals;
        this.words = new InboxWords(texts, models, time, people, clock, getLocale());
        tools = new InboxTools(inboxes, words, refusals, this::go);
        tools.setVisible(staff);
        list = new TaskList(inboxes, words, panels, staff, new OfList());
        cases = new FoundCases(inboxes, words);
        back = address.link(t("inbox.back"));
        back.addClassName("back");
        Div left = new Div(tools, list, cases);
        left.addClassNames("inbox-list", "dense");
        Div right = new Div(back, detail);
        right.addClassName("inbox-detail");
        Div both = new Div(left, right);
        both.addClassName("master-detail");
        said.addClassName("inbox-said");
        addClassNames("wide", "inbox");
        add(head(), new ShardsLeftOut(shards, live), said, both);
        addAttachListener(attached -> attached.getUI().getPage().addJavaScript("context://console/inbox.js"));
        live.refresh(this, new Paced(live, this, this::refresh));
    }

    private static boolean isStaff() {
        return SignedIn.actor().is(Role.CLERK) || SignedIn.actor().is(Role.SUPERVISOR);
    }

    /** Applicants get a different title: they do not claim tasks from a pool. */
    private static String title() {
        return isStaff() ? "inbox.title" : "nav.asked";
    }

    /** Returns the query parameters that open this task in the inbox. */
    public static QueryParameters address(String taskId) {
        return InboxAddress.PLAIN.opening(taskId).query();
    }

    private Div head() {
        Div head = new Div(new H1(t(title())));
        head.addClassName("inbox-head");
        if (staff) {
            NativeButton next = new NativeButton(t("inbox.next"), click -> {
                said.removeAll();
                next();
            });
            next.addClassNames("action", "primary");
            next.setId("inbox-next");
            next.getElement().setAttribute("data-key", "next");
            NativeDetails order = new NativeDetails(t("inbox.next.order"), new Paragraph(t("inbox.next.order.text")));
            head.add(opensNext(), next, order);
        }
        return head;
    }

    private Tick opensNext() {
        Tick[] tick = new Tick[1];
        tick[0] = new Tick("opens-next", t("inbox.next.auto"), wanted -> {
            said.removeAll();
            if (!attempt(() -> inboxes.openNext(SignedIn.actor(), wanted))) {
                tick[0].set(!wanted);
            }
        });
        tick[0].set(inboxes.opensNext(SignedIn.actor()));
        return tick[0];
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        InboxAddress asked = InboxAddress.of(event.getLocation().getQueryParameters());
        boolean sameList = choices != null && asked.listsAs(address);
        boolean keepsSelection = address.overflows() && asked.filter().equals(address.filter());
        // Opening or closing a task leaves the rows in place; requesting the same list again reloads it.
        boolean stays = sameList && !(asked.task().isEmpty() && address.task().isEmpty());
        address = keepsSelection ? asked.selecting(address.selection()) : asked;
        said.removeAll();
        if (!stays) {
            listAnew();
        }
        showTask();
    }

    private void go(InboxAddress to) {
        UI.getCurrent().navigate(InboxView.class, to.query());
    }

    /** Replaces the URL in place, so that each selection change does not add a history entry. */
    private void become(InboxAddress now) {
        address = now;
        list.follow(address);
        back.setQueryParameters(address.opening("").query());
        getUI().ifPresent(ui -> ui.getPage().getHistory().replaceState(null, new Location("inbox", address.query())));
    }

    private void listAnew() {
        choices = inboxes.choices(SignedIn.actor());
        address = list.list(address, choices.columns());
        cases.show(address.filter().search());
        if (staff) {
            tools.show(address, choices);
        }
    }

    private void refresh() {
        if (list.refresh()) { // leave the forms alone: the user may be typing
            choices = inboxes.choices(SignedIn.actor());
            address = list.list(address, choices.columns());
        }
        tools.refresh();
    }

    private void showTask() {
        list.follow(address);
        back.setQueryParameters(address.opening("").query());
        detail.removeAll();
        getElement().getClassList().set("has-task", !address.task().isEmpty());
        if (!address.task().isEmpty()) {
            detail.add(panels.panel(address.task(), new OfTask()));
        }
    }

    private void next() {
        attempt(() -> inboxes.next(SignedIn.actor(), address.filter(), address.task())
                .ifPresentOrElse(
                        this::open,
                        () -> said.add(new Notice(Notice.Kind.NOTE, t("inbox.next.none"), t("inbox.next.none.text")))));
    }

    private void open(Next next) {
        become(address.opening(next.row().task().id()));
        refresh();
        showTask();
        Notice why = new Notice(Notice.Kind.NOTE, t("inbox.next.why"), words.why(next));
        why.setId("inbox-why");
        detail.addComponentAsFirst(why);
        focus(why);
    }

    /** Moves the keyboard focus here, because the focused element was removed or is far away. */
    private static void focus(Component on) {
        on.getElement().setAttribute("tabindex", "-1").callJsFunction("focus");
    }

    private boolean attempt(Runnable act) {
        try {
            act.run();
            return true;
        } catch (EngineException refusal) {
            said.add(refusals.notice(refusal, getLocale()));
            return false;
        }
    }

    private final class OfTask implements TaskPanel.Listener {

        @Override
        public void changed() {
            refresh();
            showTask();
        }

        @Override
        public void finished(Notice notice) {
            become(address.opening(""));
            showTask();
            said.removeAll();
            said.add(notice);
            focus(notice);
            attempt(() -> {
                listAnew();
                if (staff && inboxes.opensNext(SignedIn.actor())) {
                    next();
                }
            });
        }
    }

    private final class OfList implements TaskList.Listener {

        @Override
        public void selected(Selection selection) {
            become(address.selecting(selection));
        }

        @Override
        public void listAnew() {
            InboxView.this.listAnew();
            list.focusFirst();
        }

        @Override
        public void bulk(Bulk.Act act) {
            BulkDialog dialog = new BulkDialog(inboxes, words, refusals, acted -> {
                if (acted) {
                    become(address.selecting(Selection.NONE));
                    listAnew();
                }
            });
            said.removeAll();
            attempt(() -> {
                dialog.begin(act, address, choices, act == Bulk.Act.REASSIGN ? colleagues() : List.of());
                add(dialog);
            });
        }

        /** Returns the candidates for reassignment. The engine checks their eligibility for each task. */
        private List<String> colleagues() {
            return engine.workplace().duties().chart(SignedIn.actor()).members().stream()
                    .filter(member -> member.onDuty() && !Collections.disjoint(member.groups(), choices.departments()))
                    .map(Duties.Member::personId)
                    .sorted(Comparator.comparing(words::person))
                    .toList();
        }
    }
}
