package org.chancery.engine.scenario;

import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;

/** The fictitious actors of scenarios. None has a real account. */
public final class Cast {

    public static final Actor APPLICANT = new Actor("p-founder", "public", Set.of(Role.APPLICANT), Set.of());

    static final Actor AUDITOR = new Actor("p-auditor", "audit", Set.of(Role.AUDITOR), Set.of());

    private Cast() {}

    /**
     * @param who a group name, which equals or starts with an organisation code; {@code amr#2} is a second member, for
     *     separation of duties; {@code public} is the applicant
     */
    public static Actor named(String who) {
        return who.equals(APPLICANT.organisation()) ? APPLICANT : member(who, Set.of(Role.CLERK));
    }

    static Actor supervisor(String who) {
        return member(who, Set.of(Role.CLERK, Role.SUPERVISOR));
    }

    /** Returns a worker of the organisation that owns the topic. */
    static Actor worker(String topic) {
        return member(topic.split("-", 2)[0] + "-worker", Set.of());
    }

    private static Actor member(String who, Set<Role> roles) {
        String group = who.split("#", 2)[0];
        return new Actor("p-" + who.replace('#', '.'), group.split("-", 2)[0], roles, Set.of(group));
    }
}
