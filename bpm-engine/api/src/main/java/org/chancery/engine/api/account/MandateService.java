package org.chancery.engine.api.account;

import static org.chancery.engine.api.Permission.Check.NODE;
import static org.chancery.engine.api.Permission.Check.OBJECT;
import static org.chancery.engine.api.Permission.Check.PUBLIC;
import static org.chancery.engine.api.Permission.Check.SELF;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.Permission;

/**
 * Keeps the mandates with which one person acts for another person or for a company, in the main shard.
 *
 * <p>A company's legal representative comes from the register of companies and needs no mandate. An agent cannot pass a
 * mandate on. Thread-safe; see {@link EngineException} for errors.
 */
public interface MandateService {

    int MAX_YEARS = 3;

    /** The most mandates that one principal has given and that have not ended. */
    int MAX_OPEN = 100;

    int MAX_SERVICES = 50;

    /**
     * What a mandate allows.
     *
     * @param principal the {@link Principal#id} of the person or company that is represented
     * @param services the keys of the services for which the agent may apply, and whose cases they see and continue
     * @param from the first day, in the office's zone
     * @param until the last day
     */
    record Terms(String principal, Set<String> services, LocalDate from, LocalDate until) {
        public Terms {
            services = Set.copyOf(services);
        }
    }

    /** Only an active mandate gives any right. */
    enum State {
        ACTIVE,
        SCHEDULED,
        /**
         * The company has closed or has another legal representative, or the agent or the grantor has not stayed
         * verified since the grant. It applies again if an account is enabled again, or the grantor is reinstated.
         */
        LAPSED,
        EXPIRED,
        /** The principal or the agent has ended it. */
        ENDED
    }

    /** @param grantor the person id of the principal, or of the company's legal representative at that time */
    record Mandate(String id, Terms terms, String agent, String grantor, Instant grantedAt, State state) {

        /** Returns whether it gives rights now or may still do so. */
        public boolean isOpen() {
            return state != State.EXPIRED && state != State.ENDED;
        }
    }

    /**
     * Authorises a verified person. The grantor must be the verified principal, or the company's legal representative.
     * Both people get a {@link SecurityNotice}.
     *
     * @param agentName must match the account that has the number, so that the grantor learns no name
     * @return the mandate's id
     */
    @Command("mandates.grant")
    @Permission(value = OBJECT, roles = Actor.Role.APPLICANT, secondFactor = true)
    String grant(Actor grantor, String agentName, String agentIdentifier, Terms terms);

    /** Ends a mandate at once. The user is its agent, its principal, or the company's legal representative. */
    @Command("mandates.end")
    @Permission(OBJECT)
    void end(Actor user, String mandateId);

    /** Returns the mandates that the user may {@link #end} and those that are over, the open ones first. */
    @Permission(SELF)
    List<Mandate> list(Actor user);

    /** Returns everyone for whom the user may act now, companies first. */
    @Permission(SELF)
    List<Principal> listPrincipals(Actor user);

    /** Returns the keys of the services that a mandate of this principal can cover. Payouts and consents need the principal. */
    @Permission(PUBLIC)
    Set<String> listDelegableServices(String principalId);

    /** Returns the principal if this person may act for them now. */
    @Permission(NODE)
    Optional<Principal> findPrincipal(String personId, String principalId);

    /** Returns whether the person has had any mandate of this principal at or after a time. */
    @Permission(NODE)
    boolean hadMandateSince(String personId, String principalId, Instant since);

    /** Returns a company's registered name, or its code if the register has none; empty for a person's id. */
    @Permission(NODE)
    Optional<String> findCompanyName(String principalId);

    /** Returns the person id of a company's legal representative, if they have a verified account. */
    @Permission(NODE)
    Optional<String> findLegalRepresentative(String principalId);
}
