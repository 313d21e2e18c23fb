package org.chancery.engine.api.account;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;

/**
 * A person or company for whom a user may act now.
 *
 * @param id a person id, or a {@link #companyId}
 * @param names by language tag, as in a {@link UserAccount.Profile}
 * @param identifier the person's verified identity number, or the company's code
 * @param legalRepresentative whether the user is the company's legal representative, who needs no mandate
 * @param services the keys of the services that the user's mandates cover
 * @param closed whether the company has closed. Its last legal representative only continues its cases.
 */
public record Principal(
        String id,
        Map<String, String> names,
        String identifier,
        boolean legalRepresentative,
        Set<String> services,
        boolean closed) {

    private static final String COMPANY_PREFIX = "company-";

    public Principal {
        names = Map.copyOf(names);
        services = Set.copyOf(services);
    }

    /** Returns the id under which a company's cases are stored. No account has it. */
    public static String companyId(String code) {
        return COMPANY_PREFIX + code.strip().toLowerCase(Locale.ROOT);
    }

    /** Reverses {@link #companyId}; empty for a person's id. */
    public static Optional<String> findCompanyCode(String id) {
        return id.startsWith(COMPANY_PREFIX)
                ? Optional.of(id.substring(COMPANY_PREFIX.length()).toUpperCase(Locale.ROOT))
                : Optional.empty();
    }

    public boolean isCompany() {
        return findCompanyCode(id).isPresent();
    }

    public boolean covers(String service) {
        return legalRepresentative || services.contains(service);
    }

    public boolean mayApplyFor(String service) {
        return !closed && covers(service);
    }

    /** Returns the name in this language, or else in any. */
    public String name(Locale locale) {
        return names.getOrDefault(
                locale.getLanguage(), names.values().stream().findFirst().orElse(identifier));
    }

    /** Returns the principal as an applicant, with the user as their agent. */
    public Actor representedBy(Actor user) {
        return new Actor(
                id,
                Actor.PUBLIC,
                Set.of(Actor.Role.APPLICANT),
                Set.of(),
                user.secondFactorAt(),
                Optional.of(new Actor.Agent(user.personId(), legalRepresentative)));
    }

    @Override
    public String toString() {
        return "Principal[" + id + "]";
    }
}
