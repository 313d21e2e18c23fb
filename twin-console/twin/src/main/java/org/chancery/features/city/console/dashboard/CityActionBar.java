package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseCertificationService;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.twin.CityDomain;

/** A row of buttons for the operator's actions on the selected item. Each replaces the row with its form. */
class CityActionBar extends Div {

    private static final int MANUAL_PRIORITY = 3;

    /**
     * @param key identifies the action's messages
     * @param form creates the form when the button is pressed
     */
    record Action(String key, Supplier<Form> form) {}

    /** @param fields all are required, except a {@link #optionalReasonField} */
    record Form(List<LabelledField> fields, Runnable onSubmit) {}

    private final transient CityContext context;
    private final Div outcome = new Div();
    private final Div buttons = Widgets.box("city-buttons");
    private final Div form = Widgets.box("city-form");
    private final transient Map<String, NativeButton> buttonsByKey = new HashMap<>();
    private transient List<Action> offered = List.of();

    CityActionBar(CityContext context) {
        this.context = context;
        addClassName("city-acts");
        add(outcome, buttons, form);
    }

    /** An open form stays even if its button is removed; the engine rejects the action if it is too late. */
    void setActions(List<Action> actions) {
        boolean same = actions.stream()
                .map(Action::key)
                .toList()
                .equals(offered.stream().map(Action::key).toList());
        offered = actions;
        if (same) {
            return;
        }
        if (actions.isEmpty()) {
            closeForm();
        }
        getElement().setAttribute("data-key", actions.isEmpty() ? "" : "form");
        // Buttons that remain are kept, because replacing one would lose its focus and a click that is on its way.
        for (String key : List.copyOf(buttonsByKey.keySet())) {
            if (findOffered(key).isEmpty()) {
                buttons.remove(buttonsByKey.remove(key));
            }
        }
        for (int i = 0; i < actions.size(); i++) {
            String key = actions.get(i).key();
            if (!buttonsByKey.containsKey(key)) {
                NativeButton button = actionButton(
                        "city-act-" + key,
                        "city.act." + key,
                        () -> findOffered(key).ifPresent(this::openForm));
                button.setClassName("primary", key.equals("acknowledge"));
                buttonsByKey.put(key, button);
                buttons.addComponentAtIndex(i, button);
            }
        }
    }

    private Optional<Action> findOffered(String key) {
        return offered.stream().filter(action -> action.key().equals(key)).findFirst();
    }

    private void openForm(Action action) {
        Form actionForm = action.form().get();
        outcome.removeAll();
        NativeButton confirm =
                actionButton("city-confirm", "city.act." + action.key(), () -> submit(action, actionForm));
        confirm.addClassName("primary");
        NativeButton cancel = actionButton("city-cancel", "city.act.cancel", () -> {
            closeForm();
            getElement().executeJs("document.getElementById($0)?.focus()", "city-act-" + action.key());
        });
        buttons.setVisible(false);
        form.removeAll();
        form.add(new H3(context.formatter().t("city.act." + action.key())));
        actionForm.fields().forEach(form::add);
        form.add(Widgets.box("city-buttons", confirm, cancel));
        actionForm.fields().stream()
                .map(LabelledField::inputElement)
                .findFirst()
                .orElse(cancel.getElement())
                .executeJs("this.focus()");
    }

    private void submit(Action action, Form filled) {
        outcome.removeAll();
        filled.fields().forEach(field -> field.inputElement().setAttribute("aria-invalid", "" + isMissing(field)));
        Optional<LabelledField> empty =
                filled.fields().stream().filter(CityActionBar::isMissing).findFirst();
        if (empty.isPresent()) {
            outcome.add(MessageBanner.problem(context.formatter().t("city.act.unfilled"), ""));
            empty.get().inputElement().executeJs("this.focus()");
            return;
        }
        MessageBanner banner;
        try {
            filled.onSubmit().run();
            closeForm();
            banner = MessageBanner.done(context.formatter().t("city.act." + action.key() + ".done"), "");
        } catch (EngineException error) {
            banner = context.errorBanner(error); // the form retains its input
        }
        outcome.add(banner);
        banner.getElement().setAttribute("tabindex", "-1").executeJs("this.focus()");
        context.onChange().run();
    }

    private static boolean isMissing(LabelledField field) {
        return field.value().isEmpty() && !"false".equals(field.inputElement().getAttribute("aria-required"));
    }

    private void closeForm() {
        form.removeAll();
        buttons.setVisible(true);
    }

    private NativeButton actionButton(String id, String key, Runnable onClick) {
        return new ActionButton(id, context.formatter().t(key), onClick);
    }

    /** @param text the initial text */
    static LabelledField reasonField(CityFormatter formatter, String text) {
        return createReasonField(formatter, "city.act.reason", text);
    }

    /** Creates a reason field that may be left empty. */
    static LabelledField optionalReasonField(CityFormatter formatter) {
        LabelledField optionalField = createReasonField(formatter, "city.act.reason.optional", "");
        optionalField.inputElement().setAttribute("aria-required", "false");
        return optionalField;
    }

    private static LabelledField createReasonField(CityFormatter formatter, String label, String text) {
        String hint = formatter.t(
                "city.act.reason.hint",
                CaseCertificationService.MIN_REASON_LENGTH,
                CaseCertificationService.MAX_REASON_LENGTH);
        return LabelledField.reasonInput("city-reason", formatter.t(label), hint, text, typed -> {});
    }

    /** Returns the action that opens a case for an entity, if a service covers its type. */
    static Optional<Action> openCaseAction(CityContext context, MapFeature feature) {
        String service = context.twin()
                .domains()
                .type(feature.type())
                .map(CityDomain.Type::service)
                .filter(Predicate.not(String::isEmpty))
                .orElse(feature.isDevice() ? "iot" : "");
        return Optional.of(service)
                .filter(Predicate.not(String::isEmpty))
                .map(known -> new Action(
                        "open",
                        () -> openCaseForm(
                                context,
                                known,
                                feature.id(),
                                List.of(),
                                () -> Map.of("value", feature.trustedValue().orElse(0.0)))));
    }

    /**
     * Returns a form that asks for a reason and opens a case.
     *
     * @param fields those to show before the reason
     * @param moreFacts reads them
     */
    static Form openCaseForm(
            CityContext context,
            String service,
            String subject,
            List<LabelledField> fields,
            Supplier<Map<String, ?>> moreFacts) {
        LabelledField reason = reasonField(context.formatter(), "");
        String key = UUID.randomUUID().toString(); // a retry after an unknown outcome opens no second case
        return new Form(Stream.concat(fields.stream(), Stream.of(reason)).toList(), () -> {
            Map<String, Object> facts =
                    new HashMap<>(Map.of("alert", "", "evidence", "", "rule", "manual", "value", 0.0));
            facts.putAll(Map.of("priority", MANUAL_PRIORITY, "threshold", 0.0, "reason", reason.value()));
            facts.putAll(moreFacts.get());
            facts.put(CityCaseService.SUBJECT, subject);
            context.engine().service(CityCaseService.class).open(context.actor(), service, facts, key);
        });
    }
}
