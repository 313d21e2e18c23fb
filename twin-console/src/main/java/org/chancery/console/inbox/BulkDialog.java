package org.chancery.console.inbox;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.dom.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Refusals;
import org.chancery.engine.Actor;
import org.chancery.engine.Bulk;
import org.chancery.engine.Bulk.Act;
import org.chancery.engine.EngineException;
import org.chancery.engine.Inboxes;
import org.chancery.engine.Inboxes.Choices;
import org.chancery.engine.Tasks;

/**
 * Applies one action to the selected tasks: shows the exact request and its dry run, the progress, the result and undo.
 */
@Tag("dialog")
class BulkDialog extends HtmlContainer {

    private static final long serialVersionUID = 1;

    /** Maximum number of rejected tasks listed per reason. */
    private static final int NAMED = 200;

    private static final long TELL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final transient Inboxes inboxes;
    private final transient InboxWords words;
    private final transient Refusals refusals;
    private final transient Actor actor = SignedIn.actor();
    private final H2 title = new H2();
    private final Div ask = new Div();
    private final Div body = new Div();
    private final Div buttons = new Div();
    private final AtomicBoolean stopped = new AtomicBoolean();
    private boolean acted;

    /** The operation whose dry run result is awaited, or null. */
    private transient volatile Bulk rehearsed;

    /** @param closed receives whether the action was started */
    BulkDialog(Inboxes inboxes, InboxWords words, Refusals refusals, Consumer<Boolean> closed) {
        this.inboxes = inboxes;
        this.words = words;
        this.refusals = refusals;
        addClassName("bulk");
        title.setId("bulk-title");
        getElement().setAttribute("aria-labelledby", "bulk-title");
        body.getElement().setAttribute("role", "status");
        buttons.addClassName("inbox-buttons");
        add(title, ask, body, buttons);
        addAttachListener(attached -> getElement().callJsFunction("showModal"));
        addDetachListener(detached -> stopped.set(true));
        getElement().addEventListener("close", close -> {
            removeFromParent();
            closed.accept(acted);
        });
    }

    /** @param colleagues ids of the persons to whom tasks may be reassigned */
    void begin(Act act, InboxAddress address, Choices choices, List<String> colleagues) {
        title.setText(words.t("inbox.bulk.title." + act));
        Consumer<String> dryRun = to -> {
            Selection selection = address.selection();
            Bulk.Request request = new Bulk.Request(act, to, address.filter(), selection.all(), selection.tasks());
            rehearse(Bulk.of(inboxes, actor, request), request(request, choices));
        };
        if (act != Act.REASSIGN) {
            dryRun.accept("");
            return;
        }
        Field to = Field.choice(
                "bulk-to", words.t("inbox.bulk.to"), words.t("inbox.bulk.to.none"), colleagues, words::person);
        Runnable chosen = () -> {
            if (colleagues.contains(to.value())) {
                dryRun.accept(to.value());
            } else {
                rehearsed = null;
                show(new Paragraph(words.t(colleagues.isEmpty() ? "inbox.bulk.to.unavailable" : "inbox.bulk.to.hint")));
                buttons.add(close("inbox.bulk.cancel"));
            }
        };
        to.onChange(chosen);
        ask.add(to);
        chosen.run();
    }

    private Paragraph request(Bulk.Request request, Choices choices) {
        String list = String.join(" · ", words.parts(request.filter(), choices));
        String which = !request.all()
                ? "inbox.bulk.which.ticked"
                : request.tasks().isEmpty() ? "inbox.bulk.which.all" : "inbox.bulk.which.except";
        Paragraph exact = new Paragraph(words.t(
                "inbox.bulk.request." + request.act(),
                words.t(which, list, request.tasks().size()),
                request.to().isEmpty() ? "" : words.person(request.to())));
        exact.addClassName("inset");
        return exact;
    }

    private void rehearse(Bulk bulk, Paragraph request) {
        rehearsed = bulk;
        show(request);
        Consumer<Integer> progress = progress("inbox.bulk.dry.progress", bulk.unrehearsed());
        buttons.add(close("inbox.bulk.cancel"));
        apart(() -> work(bulk::rehearse, () -> bulk.unrehearsed() > 0 && rehearsed == bulk, progress), halt -> {
            if (rehearsed == bulk) {
                offer(bulk, request, halt);
            }
        });
    }

    private void offer(Bulk bulk, Paragraph request, Optional<EngineException> halt) {
        body.removeAll(); // leave the close button, which may have the focus
        if (halt.isPresent()) {
            body.add(request, refusals.notice(halt.get(), words.locale()));
            return;
        }
        String counted = words.t(
                "inbox.bulk.dry",
                bulk.total(),
                bulk.left(),
                bulk.unchanged(),
                bulk.refused().size());
        body.add(request, strong(counted), reasons(bulk), new Paragraph(words.t("inbox.bulk.dry.note")));
        if (bulk.left() > 0) {
            buttons.addComponentAsFirst(primary(words.t("inbox.bulk.go", bulk.left()), () -> run(bulk, true)));
        }
    }

    private void run(Bulk bulk, boolean undoable) {
        acted = true;
        stopped.set(false);
        ask.removeAll();
        show();
        Consumer<Integer> progress = progress("inbox.bulk.progress", bulk.left());
        NativeButton stop = action("bulk-stop", words.t("inbox.bulk.stop"), () -> stopped.set(true));
        buttons.add(stop);
        stop.focus();
        apart(() -> work(bulk::proceed, () -> bulk.left() > 0, progress), halt -> result(bulk, halt, undoable));
    }

    /** Adds a progress bar and returns a callback that updates it from any thread. */
    private Consumer<Integer> progress(String text, int all) {
        Element bar = new Element("progress").setAttribute("max", String.valueOf(all));
        bar.setAttribute("value", "0").setAttribute("aria-label", words.t("inbox.bulk.progress.label"));
        Paragraph so = new Paragraph(words.t(text, 0, all));
        so.getElement().setAttribute("aria-hidden", "true"); // the bar is accessible; avoid four announcements a second
        body.add(so);
        body.getElement().appendChild(bar);
        return UI.getCurrent()
                .accessLater(
                        (Integer made) -> {
                            bar.setAttribute("value", String.valueOf(made));
                            so.setText(words.t(text, made, all));
                        },
                        () -> stopped.set(true));
    }

    /** Runs the work on a new thread, which has exclusive use of the operation. It stops when the dialog closes. */
    private static void apart(Supplier<Optional<EngineException>> work, Consumer<Optional<EngineException>> ended) {
        Consumer<Optional<EngineException>> told = UI.getCurrent().accessLater(ended::accept, () -> {});
        Thread.ofPlatform().daemon().name("bulk").start(() -> told.accept(work.get()));
    }

    private Optional<EngineException> work(Runnable step, BooleanSupplier more, Consumer<Integer> progress) {
        long told = System.nanoTime();
        try {
            for (int made = 1; more.getAsBoolean() && !stopped.get(); made++) {
                step.run();
                if (System.nanoTime() - told > TELL_NANOS) {
                    told = System.nanoTime();
                    progress.accept(made);
                }
            }
            return Optional.empty();
        } catch (EngineException halt) {
            return Optional.of(halt);
        } catch (RuntimeException e) { // otherwise the progress bar would hang
            return Optional.of(new EngineException.Failed("a bulk action", e));
        }
    }

    private void result(Bulk bulk, Optional<EngineException> halt, boolean undoable) {
        Paragraph sum =
                strong(words.t("inbox.bulk.result", bulk.done(), bulk.refused().size(), bulk.unchanged()));
        sum.setId("bulk-result");
        show(sum, reasons(bulk));
        halt.ifPresent(refusal -> body.add(refusals.notice(refusal, words.locale())));
        if (bulk.left() > 0) {
            body.add(new Paragraph(words.t("inbox.bulk.left", bulk.left())));
            buttons.add(primary(words.t("inbox.bulk.resume"), () -> run(bulk, undoable)));
        }
        if (undoable && bulk.done() > 0) {
            buttons.add(action("bulk-undo", words.t("inbox.bulk.undo"), () -> {
                title.setText(words.t("inbox.bulk.undo.title"));
                run(bulk.undo(), false);
            }));
        }
        NativeButton close = close("inbox.bulk.close");
        buttons.add(close);
        close.focus();
    }

    /** Groups the rejected tasks' cases by reason. */
    private Div reasons(Bulk bulk) {
        Map<String, List<Tasks.Task>> byReason = new LinkedHashMap<>();
        bulk.refused()
                .forEach(one -> byReason.computeIfAbsent(
                                refusals.text(one.why(), words.locale()), reason -> new ArrayList<>())
                        .add(one.task()));
        Div reasons = new Div();
        reasons.addClassName("bulk-reasons");
        byReason.forEach((reason, tasks) -> {
            UnorderedList cases = new UnorderedList();
            tasks.stream()
                    .limit(NAMED)
                    .forEach(task -> cases.add(new ListItem(task.caseNumber() + " " + task.title())));
            if (tasks.size() > NAMED) {
                cases.add(new ListItem(words.t("inbox.bulk.more", tasks.size() - NAMED)));
            }
            reasons.add(new NativeDetails(words.t("inbox.bulk.reason", tasks.size(), reason), cases));
        });
        return reasons;
    }

    private void show(Component... parts) {
        body.removeAll();
        buttons.removeAll();
        body.add(parts);
    }

    private static Paragraph strong(String text) {
        Paragraph strong = new Paragraph(text);
        strong.addClassName("bulk-sum");
        return strong;
    }

    private NativeButton close(String key) {
        return action("bulk-close", words.t(key), () -> getElement().callJsFunction("close"));
    }

    private static NativeButton primary(String text, Runnable act) {
        NativeButton button = action("bulk-go", text, act);
        button.addClassName("primary");
        return button;
    }

    private static NativeButton action(String id, String text, Runnable act) {
        NativeButton button = new NativeButton(text, click -> act.run());
        button.setId(id);
        button.addClassName("action");
        return button;
    }
}
