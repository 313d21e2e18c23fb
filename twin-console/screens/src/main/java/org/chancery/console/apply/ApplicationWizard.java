package org.chancery.console.apply;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.dom.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.chancery.console.form.CaseForm;
import org.chancery.console.form.FieldValueFormatter;
import org.chancery.console.form.FormPanel;
import org.chancery.console.form.TaskForm;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Leads through an application form step by step, then shows all answers before they are sent.
 *
 * <p>The browser holds the whole form and shows one step of it, so input survives a reload and the loss of a node. The
 * current step is in the URL: the wizard asks its view to navigate, and the view calls {@link #showStep}.
 */
final class ApplicationWizard extends FormPanel {

    private static final String REVIEW = "review";
    private static final String SAVE = "save";

    /** Sent by the Enter key in a field. It never sends the application, even if it arrives after the review is shown. */
    private static final String NEXT = "next";

    /** What the wizard needs from its view. */
    interface Host {

        /** @param step from 0; the number of steps stands for the review */
        void navigateTo(int step);

        /** @throws EngineException.InvalidInput with every problem */
        void validate(Map<String, Object> values);

        void submit(Map<String, Object> values);

        void saveDraft(Map<String, Object> values, int step);
    }

    private final transient ApplicationSteps steps;
    private final transient Host host;
    private final Map<String, String> texts;
    private final Paragraph position = Widgets.styled(new Paragraph(), "caption");
    private final Element progress = new Element("progress");
    private final H2 heading = new H2();
    private final Div answers = Widgets.box("answers");
    private final ActionButton back = new ActionButton("step-back", getTranslation("apply.previous"), this::goBack);
    private Set<Integer> skipped = Set.of();
    private int current = -1;
    private boolean reviewed;
    private boolean warnedOfFiles;

    ApplicationWizard(
            ErrorMessages errors,
            ApplicationSteps steps,
            Map<String, Object> values,
            Map<String, String> texts,
            Host host) {
        super(errors, steps.form(), values, texts, "", host::submit);
        this.steps = steps;
        this.host = host;
        this.texts = TaskForm.of(steps.schema(), Map.of(), texts).texts();
        markIdempotent(); // every submission carries the same idempotency key
        addClassName("wizard");
        Div header = Widgets.box("step-head", position, heading);
        header.getElement().insertChild(1, progress.setAttribute("aria-hidden", "true"));
        heading.getElement().setAttribute("tabindex", "-1");
        addComponentAsFirst(header);
        addComponentAtIndex(indexOf(submitButton), answers);
        add(back);
    }

    void offerSaving() {
        add(new ActionButton("save-draft", getTranslation("apply.save"), () -> form.submit(SAVE)).plain());
    }

    /** In a demo, adds a button that fills in every step and goes to the review. */
    void offerExample(String service) {
        exampleButton(service, "", () -> form.submit(REVIEW)).ifPresent(this::addComponentAsFirst);
    }

    /** @param step from 0; anything beyond the last step is the review */
    void showStep(int step) {
        int target = Math.clamp(step, 0, steps.count());
        if (target == current) {
            return;
        }
        display(target);
        if (isReview()) {
            form.submit(REVIEW);
        }
    }

    private void display(int step) {
        if (current >= 0) {
            heading.getElement().executeJs("this.focus(); this.parentElement.scrollIntoView({block: 'nearest'})");
        }
        current = step;
        long total = steps.count() + 1 - skipped.size();
        long number = step + 1 - skipped.stream().filter(other -> other < step).count();
        position.setText(getTranslation("apply.step", number, total));
        progress.setAttribute("max", String.valueOf(total)).setAttribute("value", String.valueOf(number));
        heading.setText(isReview() ? getTranslation("apply.review") : steps.title(step, texts));
        submitButton.setText(getTranslation(isReview() ? "apply.send" : "form.continue"));
        back.setVisible(number > 1);
        feedback.removeAll();
        answers.removeAll();
        showFacts(fact -> isReview() || steps.stepOf(fact.neighbour()) == step);
        form.showOnlyRow(step);
    }

    private void goTo(int step) {
        if (step != current) {
            display(step);
            host.navigateTo(step);
        }
    }

    private void goBack() {
        reviewed = false;
        goTo(findShown(current - 1, -1));
    }

    private int findShown(int from, int direction) {
        int step = from;
        while (step > 0 && skipped.contains(step)) {
            step += direction;
        }
        return step;
    }

    private boolean isReview() {
        return current == steps.count();
    }

    @Override
    protected void handle(CaseForm.Submission submitted) {
        skipped = submitted.emptyRows();
        if (submitted.purpose().equals(SAVE) && !submitted.values().isEmpty()) {
            save(submitted);
        } else if (submitted.purpose().equals(REVIEW)
                || isReview() && (submitted.purpose().equals(NEXT) || answers.getComponentCount() == 0)) {
            review(submitted.values(), findProblems(submitted));
        } else if (!isReview()) {
            leaveStep(submitted);
        } else if (submitted.problems().isEmpty()) {
            send(submitted.values());
        } else {
            showProblems(submitted.problems());
        }
    }

    private void save(CaseForm.Submission submitted) {
        form.showProblems(List.of());
        if (submitted.hasFiles() && !warnedOfFiles) {
            warnedOfFiles = true;
            showBanner(MessageBanner.note(getTranslation("apply.save.files"), getTranslation("apply.save.files.text")));
        } else {
            host.saveDraft(submitted.values(), current);
        }
    }

    private void leaveStep(CaseForm.Submission submitted) {
        List<CaseForm.Problem> all = findProblems(submitted);
        List<CaseForm.Problem> own = ofStep(current, all);
        if (own.isEmpty()) {
            own = queryAddresses(submitted.values(), key -> steps.stepOf(key) == current);
        }
        int next = reviewed ? steps.count() : findShown(current + 1, 1);
        if (!own.isEmpty()) {
            showProblems(own);
        } else if (next == steps.count()) {
            review(submitted.values(), all);
        } else {
            form.showProblems(List.of()); // the later steps have not been filled in yet
            goTo(next);
        }
    }

    /** Returns the browser's problems, and the engine's for the other fields. */
    private List<CaseForm.Problem> findProblems(CaseForm.Submission submitted) {
        List<CaseForm.Problem> problems = new ArrayList<>(submitted.problems());
        Set<String> reported = problems.stream().map(CaseForm.Problem::field).collect(Collectors.toSet());
        try {
            host.validate(submitted.values());
        } catch (EngineException.InvalidInput invalid) {
            toFormProblems(invalid).stream()
                    .filter(problem -> !reported.contains(problem.field()))
                    .forEach(problems::add);
        }
        return problems;
    }

    private List<CaseForm.Problem> ofStep(int step, List<CaseForm.Problem> problems) {
        return problems.stream()
                .filter(problem -> steps.stepOf(problem.field()) == step)
                .toList();
    }

    /** Goes to the first step that has a problem. */
    @Override
    protected void showProblems(List<CaseForm.Problem> problems) {
        int step = problems.stream()
                .mapToInt(problem -> steps.stepOf(problem.field()))
                .min()
                .orElse(current);
        goTo(step);
        super.showProblems(ofStep(step, problems));
    }

    private void review(Map<String, Object> values, List<CaseForm.Problem> invalid) {
        List<CaseForm.Problem> problems = invalid.isEmpty() ? queryAddresses(values, key -> true) : invalid;
        if (!problems.isEmpty()) {
            showProblems(problems);
            return;
        }
        reviewed = true;
        goTo(steps.count());
        answers.removeAll();
        IntStream.range(0, steps.count())
                .filter(step -> !skipped.contains(step))
                .forEach(step -> answers.add(answersOf(step, values)));
        answers.add(Widgets.styled(new Paragraph(getTranslation("apply.declaration")), "inset"));
    }

    private Section answersOf(int step, Map<String, Object> values) {
        String title = steps.title(step, texts);
        NativeButton change =
                Widgets.styled(new NativeButton(getTranslation("apply.change"), click -> goTo(step)), "link");
        change.setAriaLabel(getTranslation("list.member", change.getText(), title));
        KeyValueList list = new KeyValueList();
        for (JsonNode field : steps.fields(step)) {
            String key = ApplicationSteps.key(field);
            if (values.containsKey(key)) { // fields that a condition hides are missing
                list.addItem(texts.get("field." + key), format(field, values.get(key)));
            }
        }
        return new Section(Widgets.box("answers-head", new H3(title), change), list);
    }

    private Component format(JsonNode field, Object value) {
        if (value == null || value.equals("") || value.equals(List.of())) {
            return Widgets.span("muted", getTranslation("apply.not-given"));
        }
        String text =
                value instanceof String typed ? typed : JsonMapper.shared().writeValueAsString(value);
        boolean number = field.path("type").asString("").equals("number");
        Div answer = new FieldValueFormatter(texts, this::getTranslation)
                .render(ApplicationSteps.key(field), number ? FieldValueFormatter.formatNumber(text) : text);
        if (!field.has("values")) {
            answer.getElement().setAttribute("translate", "no"); // a browser must not alter what the user typed
        }
        return answer;
    }
}
