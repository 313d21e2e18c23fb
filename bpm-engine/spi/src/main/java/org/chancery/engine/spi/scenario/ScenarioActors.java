package org.chancery.engine.spi.scenario;

import java.util.List;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;

/** The fictitious actors of scenarios. None has a real account. */
public final class ScenarioActors {

    public static final Actor APPLICANT = new Actor("p-founder", "public", Set.of(Role.APPLICANT), Set.of());

    public static final Actor AUDITOR = new Actor("p-auditor", "audit", Set.of(Role.AUDITOR), Set.of());

    public static final String PARTY = "party:";

    private ScenarioActors() {}

    /**
     * @param name a group name, which equals or starts with an organisation code; {@code amr#2} is a second member, for
     *     separation of duties; {@code amr+amr-seals} is a member of both groups; {@code public} is the applicant, and
     *     {@code party:buyer} a party
     */
    public static Actor named(String name) {
        if (name.startsWith(PARTY)) {
            return new Actor("p-" + name.replace(':', '.'), APPLICANT.organisation(), APPLICANT.roles(), Set.of());
        }
        return name.equals(APPLICANT.organisation()) ? APPLICANT : member(name, Set.of(Role.CLERK));
    }

    public static Actor supervisor(String name) {
        return member(name, Set.of(Role.CLERK, Role.SUPERVISOR));
    }

    /** Returns a worker of the organisation that owns the topic. */
    public static Actor worker(String topic) {
        return member(topic.split("-", 2)[0] + "-worker", Set.of());
    }

    private static Actor member(String name, Set<Role> roles) {
        return new Actor("p-" + name.replace('#', '.'), name.split("[-+#]", 2)[0], roles, groupsOf(name));
    }

    /** Returns the groups of a clerk's {@linkplain #named name}. */
    public static Set<String> groupsOf(String name) {
        return Set.copyOf(List.of(name.split("#", 2)[0].split("\\+")));
    }
}
