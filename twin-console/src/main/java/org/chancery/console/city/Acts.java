package org.chancery.console.city;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Notice;
import org.chancery.engine.Dispatch;
import org.chancery.engine.EngineException;
import org.chancery.engine.Seals;
import org.chancery.twin.Terms;

/** A row of buttons for the operator's actions on the selected item. Each replaces the row with its form. */
class Acts extends Div {

    private static final long serialVersionUID = 1;
    private static final int MANUAL_PRIORITY = 3;

    /**
     * @param key identifies the action's messages
     * @param form creates the form when the button is pressed
     */
    record Act(String key, Supplier<Form> form) {}

    /** @param fields all are required, except a {@link #remark} */
    record Form(List<Field> fields, Runnable deed) {}

    private final transient Room room;
    private final Div outcome = new Div();
    private final Div buttons = Sight.box("city-buttons");
    private final Div form = Sight.box("city-form");
    private transient List<Act> offered = List.of();

    Acts(Room room) {
        this.room = room;
        addClassName("city-acts");
        add(outcome, buttons, form);
    }

    /** An open form stays even if its button is removed; the engine rejects the action if it is too late. */
    void offer(List<Act> acts) {
        boolean same = acts.stream()
                .map(Act::key)
                .toList()
                .equals(offered.stream().map(Act::key).toList());
        offered = acts;
        if (same) {
            return;
        }
        if (acts.isEmpty()) {
            close();
        }
        getElement().setAttribute("data-key", acts.isEmpty() ? "" : "form");
        buttons.removeAll();
        for (int i = 0; i < acts.size(); i++) {
            int place = i;
            String key = acts.get(i).key();
            NativeButton button = press("city-act-" + key, "city.act." + key, () -> begin(offered.get(place)));
            button.setClassName("primary", key.equals("acknowledge"));
            buttons.add(button);
        }
    }

    private void begin(Act act) {
        Form asked = act.form().get();
        outcome.removeAll();
        NativeButton confirm = press("city-confirm", "city.act." + act.key(), () -> finish(act, asked));
        confirm.addClassName("primary");
        NativeButton cancel = press("city-cancel", "city.act.cancel", () -> {
            close();
            getElement().executeJs("document.getElementById($0)?.focus()", "city-act-" + act.key());
        });
        buttons.setVisible(false);
        form.removeAll();
        form.add(new H3(room.words().t("city.act." + act.key())));
        asked.fields().forEach(form::add);
        form.add(Sight.box("city-buttons", confirm, cancel));
        asked.fields().getFirst().control().executeJs("this.focus()");
    }

    private void finish(Act act, Form filled) {
        outcome.removeAll();
        filled.fields().forEach(field -> field.control().setAttribute("aria-invalid", "" + isMissing(field)));
        Optional<Field> empty = filled.fields().stream().filter(Acts::isMissing).findFirst();
        if (empty.isPresent()) {
            outcome.add(new Notice(Notice.Kind.PROBLEM, room.words().t("city.act.unfilled"), ""));
            empty.get().control().executeJs("this.focus()");
            return;
        }
        Notice said;
        try {
            filled.deed().run();
            close();
            said = new Notice(Notice.Kind.DONE, room.words().t("city.act." + act.key() + ".done"), "");
        } catch (EngineException refusal) {
            said = room.notice(refusal); // the form retains its input
        }
        outcome.add(said);
        said.getElement().setAttribute("tabindex", "-1").executeJs("this.focus()");
        room.changed().run();
    }

    private static boolean isMissing(Field field) {
        return field.value().isEmpty() && !"false".equals(field.control().getAttribute("aria-required"));
    }

    private void close() {
        form.removeAll();
        buttons.setVisible(true);
    }

    private NativeButton press(String id, String key, Runnable pressed) {
        NativeButton button = new NativeButton(room.words().t(key), click -> pressed.run());
        button.setId(id);
        button.setClassName("action");
        return button;
    }

    /** @param text the initial text */
    static Field reason(Words words, String text) {
        return ground(words, "city.act.reason", text);
    }

    /** Creates a reason field that may be left empty. */
    static Field remark(Words words) {
        Field remark = ground(words, "city.act.reason.optional", "");
        remark.control().setAttribute("aria-required", "false");
        return remark;
    }

    private static Field ground(Words words, String label, String text) {
        String hint = words.t("city.act.reason.hint", Seals.SHORTEST_GROUND, Seals.LONGEST_GROUND);
        return Field.ground("city-reason", words.t(label), hint, text, typed -> {});
    }

    /**
     * Returns the action that opens a case for an entity, if a service covers its type.
     *
     * @param ground the result of a plan comparison, used as the initial reason; may be empty
     */
    static Optional<Act> opening(Room room, Spot spot, String ground) {
        Words words = room.words();
        String service =
                spot.is(Terms.CORRIDOR) ? "ctt" : spot.is(Terms.DISTRICT) ? "cte" : spot.isDevice() ? "iot" : "";
        return Optional.of(service)
                .filter(Predicate.not(String::isEmpty))
                .map(known -> new Act(ground.isEmpty() ? "open" : "choose", () -> {
                    Field reason = reason(words, ground);
                    String key =
                            UUID.randomUUID().toString(); // idempotency key: a retry after an unknown outcome opens no second case
                    return new Form(
                            List.of(reason),
                            () -> room.engine()
                                    .controlRoom()
                                    .dispatch()
                                    .open(
                                            room.actor(),
                                            service,
                                            Map.of(
                                                    Dispatch.SUBJECT,
                                                    spot.id(),
                                                    "alert",
                                                    "",
                                                    "evidence",
                                                    "",
                                                    "rule",
                                                    "manual",
                                                    "priority",
                                                    MANUAL_PRIORITY,
                                                    "value",
                                                    spot.trusted().orElse(0.0),
                                                    "threshold",
                                                    0.0,
                                                    "reason",
                                                    reason.value()),
                                            key));
                }));
    }
}
