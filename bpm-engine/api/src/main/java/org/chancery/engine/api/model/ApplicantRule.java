package org.chancery.engine.api.model;

import java.util.List;
import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.Principal;

/**
 * Who may apply for a service.
 *
 * @param names {@link #PEOPLE}, {@link #COMPANIES}, {@link #STAFF}, or the codes of public bodies; by default people
 */
public record ApplicantRule(List<String> names) {

    /** Anyone with an account, or their agent. */
    public static final String PEOPLE = "people";

    /** A company, through its legal representative or an agent. */
    public static final String COMPANIES = "companies";

    /** The staff of any public body. */
    public static final String STAFF = "staff";

    public ApplicantRule {
        names = names.isEmpty() ? List.of(PEOPLE) : List.copyOf(names);
    }

    public boolean allowsPeople() {
        return names.contains(PEOPLE);
    }

    public boolean allowsCompanies() {
        return names.contains(COMPANIES);
    }

    /** Returns {@link #STAFF} and the public bodies among the names. */
    public List<String> publicBodies() {
        return names.stream()
                .filter(name -> !name.equals(PEOPLE) && !name.equals(COMPANIES))
                .toList();
    }

    public boolean allows(Actor applicant) {
        if (Principal.findCompanyCode(applicant.personId()).isPresent()) {
            return allowsCompanies();
        }
        String organisation = applicant.organisation();
        return allowsPeople()
                || !organisation.equals(Actor.PUBLIC)
                        && (names.contains(STAFF) || publicBodies().contains(organisation));
    }

    /** @throws EngineException.NotPermitted with a code that says who may apply */
    public void check(Actor applicant) {
        if (!allows(applicant)) {
            String allowed = allowsPeople() ? PEOPLE : allowsCompanies() ? COMPANIES : STAFF;
            throw new EngineException.NotPermitted("case.only-for-" + allowed, Map.of());
        }
    }
}
