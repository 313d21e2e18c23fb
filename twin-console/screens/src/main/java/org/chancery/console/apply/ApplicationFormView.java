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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.cases.CaseListView;
import org.chancery.console.form.AccountPrefill;
import org.chancery.console.form.KnownFacts;
import org.chancery.console.form.SuggestionProvider;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.PortalPaths;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.Principal;
import org.chancery.engine.api.cases.AppealService;
import org.chancery.engine.api.cases.ApplicationDraftService;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.module.EngineModules;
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
    private static final String DRAFT_PRINCIPAL = "$principal";

    /** The query parameter with which the user types a key instead of choosing one of their own entries. */
    private static final String TYPED_PARAMETER = "typed";

    private static final String DRAFT_STEP = "$step";
    private static final String DRAFT_EARLIER_CASE = "$earlierCase";

    private final transient Engine engine;
    private final transient ModelTextCache texts;
    private final transient ErrorMessages errors;
    private final transient Clock clock;
    private final transient List<SuggestionProvider> suggestions;
    private transient ModelService.Service service;
    private transient ApplicationSteps steps;
    private transient ApplicationSubmitter submitter;
    private transient Location location;
    private transient Optional<String> draftKey = Optional.empty();

    /** The case whose answers fill the form. */
    private transient Optional<String> earlierCase = Optional.empty();

    private int firstStep;
    private ApplicationWizard form;

    public ApplicationFormView(
            Engine engine,
            ModelTextCache texts,
            ErrorMessages errors,
            Clock clock,
            List<SuggestionProvider> suggestions) {
        super("apply.title");
        this.suggestions = suggestions;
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
            earlierCase = parameters.getSingleParameter(AGAIN_PARAMETER).filter(number -> !submitter.isAtCounter());
            location = anyStep;
            open(key, parameters);
        }
        if (form == null) { // the user has yet to say whom they apply for
            return;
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
        removeAll();
        add(Widgets.styled(PortalPaths.link(PortalPaths.HOME + "/" + key, t("apply.back")), "back"), new H1(title));
        form = null;
        if (chooseApplicant(parameters)) {
            showForm(parameters, findDraft());
        }
    }

    /** Returns false if it has asked the user, or has told them that they cannot apply. */
    private boolean chooseApplicant(QueryParameters parameters) {
        List<Principal> principals = submitter.findPrincipals(service);
        boolean self = service.applicants().allows(submitter.applicant());
        Optional<String> named = parameters
                .getSingleParameter(PortalPaths.PRINCIPAL)
                .or(() -> earlierCase.map(number -> engine.cases()
                        .findPrincipal(CurrentUser.actor(), number)
                        .map(Principal::id)
                        .orElse(PortalPaths.SELF)))
                .or(() -> Optional.of(PortalPaths.SELF).filter(_ -> principals.isEmpty()))
                .or(() -> principals.stream()
                        .findFirst()
                        .map(Principal::id)
                        .filter(_ -> !self && principals.size() == 1));
        if (named.isEmpty()) {
            add(new ApplicantChooser(location, self, principals));
            return false;
        }
        Optional<Principal> chosen =
                principals.stream().filter(one -> one.id().equals(named.get())).findFirst();
        chosen.ifPresent(principal -> submitter = submitter.actingFor(principal));
        if (chosen.isEmpty() && !named.get().equals(PortalPaths.SELF)) {
            add(errors.banner(new EngineException.NotPermitted("mandate.missing", Map.of()), getLocale()));
            return false;
        }
        return true;
    }

    private void showForm(QueryParameters parameters, Optional<ApplicationDraftService.Draft> anyDraft) {
        String schema = engine.models().form(service.definitionId(), service.startForm());
        steps = new ApplicationSteps(KnownFacts.of(schema, submitter.fixedValues()), t("apply.details"));
        Map<String, String> linked = findLinkedEntry(parameters);
        boolean mayPick = !submitter.isAtCounter()
                && parameters.getSingleParameter(TYPED_PARAMETER).isEmpty();
        boolean picks = mayPick && steps.offerOwnEntries(this::listOwnEntries);
        Optional<ApplicationDraftService.Draft> draft = anyDraft.filter(
                        saved -> saved.values().entrySet().containsAll(linked.entrySet()))
                .filter(saved -> Objects.equals(
                        saved.values().get(DRAFT_PRINCIPAL),
                        submitter.principal().map(Principal::id).orElse(null)))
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
        values.remove(DRAFT_PRINCIPAL);
        draftKey = Optional.ofNullable((String) values.remove(DRAFT_KEY));
        firstStep = values.remove(DRAFT_STEP) instanceof Integer step ? step : 0;
        form = new ApplicationWizard(errors, steps, values, texts.get(service.definitionId(), getLocale()), this);
        form.connectTo(engine.documents());
        boolean otherIsSaved = anyDraft.isPresent() && draft.isEmpty(); // a person has one draft for each service
        if (!submitter.isAtCounter() && !otherIsSaved) {
            form.offerSaving();
        }
        form.offerExample(service.key());
        submitter.banner().ifPresent(this::add);
        if (otherIsSaved && service.applicants().allows(submitter.applicant())) {
            add(MessageBanner.note(
                    t("apply.other-saved"), t("apply.other-saved.text"), new Anchor("cases", t("nav.mine"))));
        }
        draft.ifPresent(saved -> add(Widgets.hint(t("apply.resumed"))));
        earlierCase.ifPresent(number -> add(Widgets.hint(t("apply.again", number))));
        try {
            submitter.requireEligible(
                    service.applicants(), texts.outline(service.definitionId()).assurance(), clock.instant());
            if (mayPick) {
                Map<String, String> pack = texts.get(service.definitionId(), getLocale());
                steps.findLookupKeys().stream()
                        .filter(key -> pack.containsKey("none." + key))
                        .forEach(key -> add(MessageBanner.note(t("apply.none"), pack.get("none." + key))));
            }
            add(form, Widgets.hint(t("apply.lead")));
            if (picks) {
                Location typed = new Location(
                        location.getPath(), location.getQueryParameters().merging(TYPED_PARAMETER, "true"));
                add(new Paragraph(new Anchor(typed.getPathWithQueryParameters(), t("apply.typed"))));
            }
        } catch (EngineException.NotPermitted ineligible) {
            add(errors.banner(ineligible, getLocale()));
            if (service.applicants().allowsCompanies() && !submitter.isAtCounter()) {
                add(new Paragraph(new Anchor(PortalPaths.MANDATES, t("mandates.title"))));
            }
        }
    }

    private List<SuggestionProvider.Suggestion> listOwnEntries(String source) {
        return EngineModules.withoutPending(suggestions).stream()
                .flatMap(provider ->
                        provider
                                .listOwn(
                                        CurrentUser.actor(),
                                        submitter.applicant().personId(),
                                        source,
                                        getLocale())
                                .stream())
                .toList();
    }

    /**
     * Returns the parameter {@code key} as the value of the first field that looks up the parameter {@code register}.
     * Anyone can send a link, so it gives no other answer than the choice that asks for that field.
     */
    private Map<String, String> findLinkedEntry(QueryParameters parameters) {
        Optional<String> register = parameters.getSingleParameter("register").filter(name -> !name.isEmpty());
        return parameters
                .getSingleParameter("key")
                .filter(key -> key.length() <= MAX_LINKED_KEY_LENGTH)
                .flatMap(key -> register.map(source -> steps.selectEntry(source, key)))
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
                                !submitter.isAtCounter()
                                        ? new Anchor("case/" + number + "?tab=documents", t("apply.files-retry"))
                                        : new Paragraph(t("counter.files-retry"))))));
    }

    /** Files are not saved, so neither are their names. */
    @Override
    public void saveDraft(Map<String, Object> values, int step) {
        Map<String, Object> saved = steps.withoutFiles(values);
        saved.put(DRAFT_KEY, draftKey.orElseGet(form::idempotencyKey));
        saved.put(DRAFT_STEP, step);
        submitter.principal().ifPresent(principal -> saved.put(DRAFT_PRINCIPAL, principal.id()));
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
        if (submitter.isAtCounter()) {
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
