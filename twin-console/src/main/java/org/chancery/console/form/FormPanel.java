package org.chancery.console.form;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.component.page.Page;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.EngineException;
import org.chancery.ledger.LedgerException;

/** A form with a submit button and an error summary that links to the fields. Input is preserved on any outcome. */
public class FormPanel extends Div {

    private final Div feedback = new Div();
    private final CaseForm form = new CaseForm();
    private final NativeButton submitButton;
    private final transient ErrorMessages errors;
    private final String schema;
    private final Map<String, String> texts;
    private boolean idempotent;
    private String idempotencyKey = "";

    /** @param onSubmit handles valid values; its exceptions are shown above the form */
    public FormPanel(
            ErrorMessages errors,
            String schema,
            Map<String, Object> values,
            Map<String, String> texts,
            String button,
            Consumer<Map<String, Object>> onSubmit) {
        this.errors = errors;
        this.schema = schema;
        this.texts = Map.copyOf(texts);
        addClassName("form-panel");
        form.show(schema, values, texts, false);
        form.onSubmit(submission -> handleSubmission(submission, onSubmit));
        submitButton = Widgets.styled(new NativeButton(button), "action", "primary");
        submitButton.addClickListener(click -> {
            submitButton.setEnabled(false);
            form.submit();
        });
        add(feedback, form, submitButton);
        addAttachListener(attached -> deferBlurUntilClick());
    }

    /** Delays the field's blur until after the click, since its error line could otherwise move the button. */
    private void deferBlurUntilClick() {
        submitButton
                .getElement()
                .executeJs("this.onmousedown = (down) => down.preventDefault(); this.onclick = () => this.focus()");
    }

    /** Declares resubmission safe, so that the user is advised to submit again after a timeout. */
    public FormPanel markIdempotent() {
        idempotent = true;
        return this;
    }

    /** Returns a key that is the same for every submission of the same input. */
    public String idempotencyKey() {
        return idempotencyKey;
    }

    private void handleSubmission(CaseForm.Submission submission, Consumer<Map<String, Object>> onSubmit) {
        UI page = UI.getCurrent();
        idempotencyKey = submission.idempotencyKey();
        feedback.removeAll();
        try {
            if (submission.problems().isEmpty()) {
                onSubmit.accept(submission.values());
                form.clearStoredInput(page);
            } else {
                showErrorSummary(submission.problems());
            }
        } catch (EngineException failure) {
            showError(failure);
        } catch (LedgerException.UnknownOutcome unknown) {
            showError(new EngineException.UnknownOutcome(unknown.recordId(), unknown));
        } catch (LedgerException.NoQuorum unreachable) {
            showError(
                    new EngineException.NoQuorum(unreachable)); // from the subject key store, which has no commit gate
        } finally {
            submitButton.setEnabled(true);
        }
    }

    /** Shows why a submission was rejected. Asynchronous handlers must call this themselves. */
    public void showError(EngineException failure) {
        if (failure instanceof EngineException.InvalidInput invalid) {
            List<CaseForm.Problem> problems =
                    invalid.problems().stream().map(this::toFormProblem).toList();
            form.showProblems(problems);
            showErrorSummary(problems);
            return;
        }
        feedback.add(
                idempotent && failure instanceof EngineException.UnknownOutcome
                        ? MessageBanner.problem(errors.title(failure, getLocale()), getTranslation("form.send-again"))
                        : errors.banner(failure, getLocale()));
        feedback.getElement().setAttribute("tabindex", "-1").executeJs("this.focus(); this.scrollIntoView()");
    }

    private CaseForm.Problem toFormProblem(EngineException.InvalidInput.Problem problem) {
        Locale locale = getLocale();
        String text = errors.text(problem.code(), problem.details(), texts, locale);
        String label = problem.field().isEmpty() ? "" : CaseForm.label(schema, problem.field(), texts);
        return new CaseForm.Problem(problem.field(), label, text);
    }

    private void showErrorSummary(List<CaseForm.Problem> problems) {
        UnorderedList list = new UnorderedList();
        for (CaseForm.Problem problem : problems) {
            String line = problem.label().isEmpty()
                    ? problem.text()
                    : getTranslation("form.problem", problem.label(), problem.text());
            NativeButton link = new NativeButton(line, click -> form.focusField(problem.field()));
            link.addClassName("link");
            list.add(new ListItem(link));
        }
        Div summary = new Div(new H2(getTranslation("form.summary")), list);
        summary.addClassNames("notice", "notice-problem", "error-summary");
        summary.getElement().setAttribute("role", "alert").setAttribute("tabindex", "-1");
        feedback.add(summary);
        summary.getElement().executeJs("this.focus(); this.scrollIntoView({block: 'start'})");
        // Prefix the title while the summary is shown: screen readers announce the title first.
        Page page = UI.getCurrent().getPage();
        String error = getTranslation("form.error-title") + " ";
        page.executeJs("document.title = $0 + document.title.replace($0, '')", error);
        summary.addDetachListener(detached -> page.executeJs("document.title = document.title.replace($0, '')", error));
    }
}
