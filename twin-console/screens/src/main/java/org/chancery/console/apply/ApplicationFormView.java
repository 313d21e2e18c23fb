package org.chancery.console.apply;

import static org.chancery.console.shell.UnsentInputStorage.STEP_PARAMETER;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEvent;
import com.vaadin.flow.router.HasUrlParameter;
import com.vaadin.flow.router.Location;
import com.vaadin.flow.router.NotFoundException;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.cases.CaseListView;
import org.chancery.console.form.AccountPrefill;
import org.chancery.console.form.KnownFacts;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.PortalPaths;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.AppealService;
import org.chancery.engine.api.cases.ApplicationDraftService;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.node.Engine;

/**
 * The application form of a service. Submission is idempotent across double clicks, lost responses and pages restored
 * by another node.
 */
@Route("apply/form")
@RolesAllowed({"APPLICANT", "CLERK"})
public class ApplicationFormView extends AbstractConsoleView
        implements HasUrlParameter<String>, ApplicationWizard.Host {

    /** A draft keeps its idempotency key, so that it is sent once even from two devices. No field has this name. */
    private static final String DRAFT_KEY = "$idempotencyKey";

    /** The query parameter that names the case whose answers fill the form. */
    private static final String AGAIN_PARAMETER = "again";

    private static final int MAX_LINKED_KEY_LENGTH = 128;
    private static final String DRAFT_STEP = "$step";
    private static final String DRAFT_EARLIER_CASE = "$earlierCase";

    private final transient Engine engine;
    private final transient ModelTextCache texts;
    private final transient ErrorMessages errors;
    private final transient Clock clock;
    private transient ModelService.Service service;
    private transient ApplicationSteps steps;
    private transient ApplicationSubmitter submitter;
    private transient Location location;
    private transient Optional<String> draftKey = Optional.empty();

    /** The case whose answers fill the form. */
    private transient Optional<String> earlierCase = Optional.empty();

    private int firstStep;
    private ApplicationWizard form;

    public ApplicationFormView(Engine engine, ModelTextCache texts, ErrorMessages errors, Clock clock) {
        super("apply.title");
        this.engine = engine;
        this.texts = texts;
        this.errors = errors;
        this.clock = clock;
    }

    @Override
    public void setParameter(BeforeEvent event, String key) {
        QueryParameters parameters = event.getLocation().getQueryParameters();
        Location anyStep = new Location(event.getLocation().getPath(), parameters.excluding(STEP_PARAMETER));
        if (location == null || !location.getPathWithQueryParameters().equals(anyStep.getPathWithQueryParameters())) {
            submitter = ApplicationSubmitter.of(engine, event, key);
            earlierCase = parameters.getSingleParameter(AGAIN_PARAMETER).filter(number -> submitter.isForSelf());
            open(key, parameters);
            location = anyStep;
        }
        form.showStep(parameters
                .getSingleParameter(STEP_PARAMETER)
                .filter(step -> step.matches("\\d{1,3}"))
                .map(step -> Integer.parseInt(step) - 1)
                .orElse(firstStep));
    }

    private void open(String key, QueryParameters parameters) {
        service = engine.models().services().stream()
                .filter(offered -> offered.key().equals(key))
                .findFirst()
                .orElseThrow(NotFoundException::new);
        String title = ModelTextCache.localize(service.titles(), getLocale());
        setPageTitle(title);
        String schema = engine.models().form(service.definitionId(), service.startForm());
        steps = new ApplicationSteps(KnownFacts.of(schema, submitter.fixedValues()), t("apply.details"));
        Map<String, String> linked = findLinkedEntry(parameters);
        Optional<ApplicationDraftService.Draft> anyDraft = findDraft();
        Optional<ApplicationDraftService.Draft> draft = anyDraft.filter(
                        saved -> saved.values().entrySet().containsAll(linked.entrySet()))
                .filter(saved -> earlierCase.isEmpty()
                        || earlierCase.get().equals(saved.values().get(DRAFT_EARLIER_CASE)));
        Map<String, Object> values = AccountPrefill.fill(steps.schema(), submitter.accountValues());
        values.putAll(linked);
        earlierCase.ifPresent(
                number -> values.putAll(steps.withoutFiles(appeals().answers(CurrentUser.actor(), number))));
        draft.ifPresent(saved -> values.putAll(saved.values()));
        if (values.remove(DRAFT_EARLIER_CASE) instanceof String number) {
            earlierCase = Optional.of(number);
        }
        draftKey = Optional.ofNullable((String) values.remove(DRAFT_KEY));
        firstStep = values.remove(DRAFT_STEP) instanceof Integer step ? step : 0;
        form = new ApplicationWizard(errors, steps, values, texts.get(service.definitionId(), getLocale()), this);
        form.connectTo(engine.documents());
        boolean otherIsSaved = anyDraft.isPresent() && draft.isEmpty(); // a person has one draft for each service
        if (submitter.isForSelf() && !otherIsSaved) {
            form.offerSaving();
        }
        form.offerExample(key);
        removeAll();
        add(Widgets.styled(PortalPaths.link(PortalPaths.HOME + "/" + key, t("apply.back")), "back"), new H1(title));
        submitter.banner().ifPresent(this::add);
        if (otherIsSaved) {
            add(MessageBanner.note(
                    t("apply.other-saved"), t("apply.other-saved.text"), new Anchor("cases", t("nav.mine"))));
        }
        draft.ifPresent(saved -> add(Widgets.hint(t("apply.resumed"))));
        earlierCase.ifPresent(number -> add(Widgets.hint(t("apply.again", number))));
        try {
            submitter.requireEligible(texts.outline(service.definitionId()).assurance(), clock.instant());
            add(form, Widgets.hint(t("apply.lead")));
        } catch (EngineException.NotPermitted ineligible) {
            add(errors.banner(ineligible, getLocale()));
        }
    }

    /**
     * Returns the parameter {@code key} as the value of the first field that looks up the parameter {@code register}.
     * Anyone can send a link, so it fills no other field.
     */
    private Map<String, String> findLinkedEntry(QueryParameters parameters) {
        Optional<String> register = parameters.getSingleParameter("register").filter(name -> !name.isEmpty());
        return parameters
                .getSingleParameter("key")
                .filter(key -> key.length() <= MAX_LINKED_KEY_LENGTH)
                .flatMap(key -> register.flatMap(steps::findLookupField).map(field -> Map.of(field, key)))
                .orElse(Map.of());
    }

    @Override
    public void navigateTo(int step) {
        UI.getCurrent()
                .navigate(
                        location.getPath(),
                        location.getQueryParameters().merging(STEP_PARAMETER, String.valueOf(step + 1)));
    }

    @Override
    public void validate(Map<String, Object> values) {
        engine.cases().validate(CurrentUser.actor(), service.key(), values);
    }

    @Override
    public void submit(Map<String, Object> values) {
        String key = draftKey.orElseGet(form::idempotencyKey);
        String number;
        try {
            number = submitter.submit(service.key(), values, key);
        } catch (EngineException.AlreadyDone sentWithOtherAnswers) {
            form.clearStoredInput();
            throw sentWithOtherAnswers;
        }
        earlierCase.ifPresent(earlier -> appeals().continueWith(CurrentUser.actor(), earlier, number));
        deleteDraft(key);
        // A reload during the upload must lead to the confirmation.
        form.clearStoredInput();
        UI.getCurrent().getPage().executeJs("history.replaceState(null, '', $0)", "applied/" + number);
        form.attachFiles(
                number,
                failures -> UI.getCurrent()
                        .navigate(ApplicationConfirmationView.class, number)
                        .filter(confirmation -> !failures.isEmpty())
                        .ifPresent(confirmation -> confirmation.addComponentAsFirst(MessageBanner.problem(
                                t("apply.files-failed"),
                                String.join(" ", failures),
                                submitter.isForSelf()
                                        ? new Anchor("case/" + number + "?tab=documents", t("apply.files-retry"))
                                        : new Paragraph(t("counter.files-retry"))))));
    }

    /** Files are not saved, so neither are their names. */
    @Override
    public void saveDraft(Map<String, Object> values, int step) {
        Map<String, Object> saved = steps.withoutFiles(values);
        saved.put(DRAFT_KEY, draftKey.orElseGet(form::idempotencyKey));
        saved.put(DRAFT_STEP, step);
        earlierCase.ifPresent(number -> saved.put(DRAFT_EARLIER_CASE, number));
        drafts().save(CurrentUser.actor(), service.key(), saved);
        form.clearStoredInput();
        UI.getCurrent().navigate(CaseListView.class);
    }

    /** Keeps the draft of another application. */
    private void deleteDraft(String sentKey) {
        try {
            findDraft()
                    .filter(draft -> sentKey.equals(draft.values().get(DRAFT_KEY)))
                    .ifPresent(draft -> drafts().delete(CurrentUser.actor(), service.key()));
        } catch (EngineException unavailable) {
            // The application was received. The applicant can delete the draft, and it expires in any case.
        }
    }

    private Optional<ApplicationDraftService.Draft> findDraft() {
        if (!submitter.isForSelf()) {
            return Optional.empty();
        }
        return drafts().list(CurrentUser.actor()).stream()
                .filter(draft -> draft.service().equals(service.key()))
                .findFirst();
    }

    private AppealService appeals() {
        return engine.service(AppealService.class);
    }

    private ApplicationDraftService drafts() {
        return engine.service(ApplicationDraftService.class);
    }
}
