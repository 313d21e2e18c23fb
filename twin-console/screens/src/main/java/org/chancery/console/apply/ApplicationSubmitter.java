package org.chancery.console.apply;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.router.BeforeEvent;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.server.VaadinSession;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.form.AccountPrefill;
import org.chancery.console.shell.MessageBanner;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.AssuranceRequirement;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.node.Engine;

/**
 * Submits an application for the user, or for the citizen whom they serve at the counter.
 *
 * @param citizen empty if the user applies for themselves
 */
record ApplicationSubmitter(Engine engine, Optional<UserAccount> citizen) {

    /** The query parameter with the citizen's person id. It is in the URL so that two tabs cannot mix up applicants. */
    static final String APPLICANT = "for";

    private static final String IDENTIFIED = ApplicationSubmitter.class.getName();

    /** Records that the clerk has identified this citizen. The record ends with the session, or the next citizen. */
    static void rememberIdentified(String personId) {
        VaadinSession.getCurrent().setAttribute(IDENTIFIED, personId);
    }

    /**
     * Reads whom the form is for. Counter staff who have not identified anyone are forwarded to do so.
     *
     * @throws EngineException.NotPermitted if the user may not apply for that person
     */
    static ApplicationSubmitter of(Engine engine, BeforeEvent event, String service) {
        Actor user = CurrentUser.actor();
        Optional<String> personId = event.getLocation().getQueryParameters().getSingleParameter(APPLICANT);
        if (personId.isPresent() || !user.hasRole(Actor.Role.APPLICANT)) {
            user.requireCounter();
            personId =
                    personId.filter(id -> id.equals(VaadinSession.getCurrent().getAttribute(IDENTIFIED)));
            if (personId.isEmpty()) {
                event.forwardTo(CounterView.class, QueryParameters.of(CounterView.SERVICE, service));
            }
        }
        return new ApplicationSubmitter(
                engine,
                personId.map(id -> engine.accounts()
                        .findByPersonId(id)
                        .filter(UserAccount::isEnabledCitizen)
                        .orElseThrow(() -> new EngineException.NotPermitted("case.counter-no-citizen", Map.of()))));
    }

    boolean isForSelf() {
        return citizen.isEmpty() && CurrentUser.actor().hasRole(Actor.Role.APPLICANT);
    }

    /** Returns what a form may take from the applicant's account. A clerk gets only the name, which they have typed. */
    Map<String, String> accountValues() {
        Map<String, String> values = AccountPrefill.valuesOf(account());
        return isForSelf() ? values : Map.of(AccountPrefill.NAME, values.get(AccountPrefill.NAME));
    }

    /** Returns those of the {@link #accountValues} that a form shows as facts instead of asking for them. */
    Map<String, String> fixedValues() {
        return isForSelf() ? AccountPrefill.verifiedValuesOf(account()) : Map.of();
    }

    /** Returns the reminder of whom the form is for, if that is not the user. */
    Optional<Component> banner() {
        UI ui = UI.getCurrent();
        return citizen.map(account -> MessageBanner.note(
                ui.getTranslation(
                        "counter.for",
                        DisplayNameResolver.name(account, ui.getLocale()).orElse("")),
                ui.getTranslation("counter.for.text")));
    }

    /** @return the case number */
    String submit(String service, Map<String, Object> values, String idempotencyKey) {
        Actor user = CurrentUser.actor();
        return citizen.isPresent()
                ? engine.cases().startOnBehalf(user, citizen.get().actor(), service, values, idempotencyKey)
                : engine.cases().start(user, service, values, idempotencyKey);
    }

    /** Returns the applicant's account. */
    UserAccount account() {
        return citizen.orElseGet(() -> AccountPrefill.currentAccount(engine));
    }

    /** @throws EngineException.NotPermitted if the engine would refuse this applicant, whatever they enter */
    void requireEligible(AssuranceRequirement requirement, Instant now) {
        requirement.check(account().profile(), now);
        if (requirement.payout() && !isForSelf()) {
            throw new EngineException.NotPermitted("identity.payout-on-behalf", Map.of());
        }
    }
}
