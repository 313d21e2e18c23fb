package org.chancery.console.erasures;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Question;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Rows;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.EngineException;
import org.chancery.engine.Households;
import org.chancery.engine.Households.Tenancy;

/** Lists a device's households and lets authorised users record a new one. */
public class TenancyList extends Div {

    private static final long serialVersionUID = 1;

    private final transient Households households;
    private final transient Actor actor;
    private final transient OfficeTime time;
    private final transient Refusals refusals;
    private final transient Optional<Function<Tenancy, Component>> more;
    private final String device;
    private final Div table = new Div();
    private final Div answer = new Div();
    private final NativeButton moveIn = new NativeButton(getTranslation("households.move"), click -> ask());
    private transient List<Tenancy> shown = List.of();

    /** @param more creates each row's cell in an additional column */
    public TenancyList(
            Households households,
            Actor actor,
            String device,
            OfficeTime time,
            Refusals refusals,
            Optional<Function<Tenancy, Component>> more) {
        this.households = households;
        this.actor = actor;
        this.device = device;
        this.time = time;
        this.refusals = refusals;
        this.more = more;
        addClassName("tenancies");
        moveIn.addClassNames("action", "plain");
        answer.getElement().setAttribute("tabindex", "-1");
        add(table, answer);
        if (Stream.of(Role.ADMINISTRATOR, Role.CITY_OPERATOR, Role.DATA_OFFICER).anyMatch(actor::is)) {
            add(moveIn);
        }
        refresh();
    }

    public final void refresh() {
        List<Tenancy> now = households.tenancies(actor, device);
        if (!now.equals(shown)) {
            shown = now;
            table.removeAll();
            table.add(rows());
        }
    }

    private Rows rows() {
        List<String> columns = new ArrayList<>(List.of(
                getTranslation("households.one"),
                getTranslation("households.since"),
                getTranslation("households.until"),
                getTranslation("households.readings")));
        more.ifPresent(any -> columns.add(getTranslation("households.erasure")));
        Rows rows = new Rows(getTranslation("households.title"), columns);
        for (Tenancy tenancy : shown) {
            List<Component> cells = new ArrayList<>(List.of(
                    new Span(getTranslation("households.number", tenancy.number())),
                    moment(tenancy.since(), tenancy.equals(shown.getLast()), "households.since.first"),
                    moment(tenancy.until(), tenancy.equals(shown.getFirst()), "households.until.present"),
                    new Span(getTranslation(tenancy.erased() ? "erasures.person.erased" : "erasures.person.kept"))));
            more.ifPresent(offer -> cells.add(offer.apply(tenancy)));
            rows.row(cells.toArray(Component[]::new));
        }
        return rows;
    }

    /** @param open whether the period is unbounded at this end; a time lost in a restore is merely unknown */
    private Span moment(Optional<Instant> at, boolean open, String key) {
        return new Span(at.map(known -> time.minute(known, getLocale())).orElse(open ? getTranslation(key) : "–"));
    }

    private void ask() {
        int ending = shown.getFirst().number();
        NativeButton back = new NativeButton(getTranslation("devices.back"), click -> {
            answer.removeAll();
            moveIn.setVisible(true);
            moveIn.focus();
        });
        answer.removeAll();
        answer.add(new Question(
                getTranslation("households.move.sure"),
                getTranslation("households.move.text", ending),
                new NativeButton(getTranslation("households.move.yes"), click -> enter(ending)),
                back));
        moveIn.setVisible(false);
    }

    private void enter(int ending) {
        answer.removeAll();
        moveIn.setVisible(true);
        try {
            households.moveIn(actor, device, ending);
            answer.add(new Notice(Notice.Kind.DONE, getTranslation("households.move.done", ending + 1), ""));
        } catch (EngineException refusal) {
            answer.add(refusals.notice(refusal, getLocale()));
        }
        answer.getElement().callJsFunction("focus");
        refresh();
    }
}
