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
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.Refusals;
import org.chancery.engine.EngineException;
import org.chancery.ledger.LedgerException;

/** A form with a submit button and an error summary that links to the fields. Input is preserved on any outcome. */
public class FormPanel extends Div {

    private static final long serialVersionUID = 1;

    private final Div above = new Div();
    private final CaseForm form = new CaseForm();
    private final NativeButton send;
    private final transient Refusals refusals;
    private final String schema;
    private final Map<String, String> texts;
    private boolean repeatable;
    private String attempt = "";

    /** @param act handles valid values; its exceptions are shown above the form */
    public FormPanel(
            Refusals refusals,
            String schema,
            Map<String, Object> values,
            Map<String, String> texts,
            String button,
            Consumer<Map<String, Object>> act) {
        this.refusals = refusals;
        this.schema = schema;
        this.texts = Map.copyOf(texts);
        addClassName("form-panel");
        form.show(schema, values, texts, false);
        form.onSubmit(submission -> received(submission, act));
        send = new NativeButton(button);
        send.addClassNames("action", "primary");
        send.addClickListener(click -> {
            send.setEnabled(false);
            form.submit();
        });
        add(above, form, send);
        addAttachListener(attached -> holdStill());
    }

    /** Delays the field's blur until after the click, since its error line could otherwise move the button. */
    private void holdStill() {
        send.getElement()
                .executeJs("this.onmousedown = (down) => down.preventDefault(); this.onclick = () => this.focus()");
    }

    /** Declares resubmission safe, so that the user is advised to submit again after a timeout. */
    public FormPanel repeatable() {
        repeatable = true;
        return this;
    }

    /** Returns a key that is the same for every submission of the same input. */
    public String attempt() {
        return attempt;
    }

    private void received(CaseForm.Submission submission, Consumer<Map<String, Object>> act) {
        UI page = UI.getCurrent();
        attempt = submission.attempt();
        above.removeAll();
        try {
            if (submission.problems().isEmpty()) {
                act.accept(submission.values());
                form.accepted(page);
            } else {
                summarise(submission.problems());
            }
        } catch (EngineException refusal) {
            refuse(refusal);
        } catch (LedgerException.UnknownOutcome unknown) {
            refuse(new EngineException.UnknownOutcome(unknown.recordId(), unknown));
        } catch (LedgerException.NoQuorum unreachable) {
            refuse(new EngineException.NoQuorum(unreachable)); // from the subject key store, which has no commit gate
        } finally {
            send.setEnabled(true);
        }
    }

    /** Shows why a submission was rejected. Asynchronous handlers must call this themselves. */
    public void refuse(EngineException refusal) {
        if (refusal instanceof EngineException.InvalidInput invalid) {
            List<CaseForm.Problem> problems =
                    invalid.problems().stream().map(this::readable).toList();
            form.mark(problems);
            summarise(problems);
            return;
        }
        above.add(
                repeatable && refusal instanceof EngineException.UnknownOutcome
                        ? new Notice(
                                Notice.Kind.PROBLEM,
                                refusals.title(refusal, getLocale()),
                                getTranslation("form.send-again"))
                        : refusals.notice(refusal, getLocale()));
        above.getElement().setAttribute("tabindex", "-1").executeJs("this.focus(); this.scrollIntoView()");
    }

    private CaseForm.Problem readable(EngineException.InvalidInput.Problem problem) {
        Locale locale = getLocale();
        String text = refusals.text(problem.code(), problem.details(), texts, locale);
        String label = problem.field().isEmpty() ? "" : CaseForm.label(schema, problem.field(), texts);
        return new CaseForm.Problem(problem.field(), label, text);
    }

    private void summarise(List<CaseForm.Problem> problems) {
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
        above.add(summary);
        summary.getElement().executeJs("this.focus(); this.scrollIntoView({block: 'start'})");
        // Prefix the title while the summary is shown: screen readers announce the title first.
        Page page = UI.getCurrent().getPage();
        String error = getTranslation("form.error-title") + " ";
        page.executeJs("document.title = $0 + document.title.replace($0, '')", error);
        summary.addDetachListener(gone -> page.executeJs("document.title = document.title.replace($0, '')", error));
    }

    /** Shows a message above the form. */
    public void say(Notice notice) {
        above.removeAll();
        above.add(notice);
    }
}
