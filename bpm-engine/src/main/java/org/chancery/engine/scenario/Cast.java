package org.chancery.engine.scenario;

import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;

/** Who acts in scenarios. None of them has an account anywhere. */
public final class Cast {

    public static final Actor APPLICANT = new Actor("p-founder", "public", Set.of(Role.APPLICANT), Set.of());

    static final Actor AUDITOR = new Actor("p-auditor", "audit", Set.of(Role.AUDITOR), Set.of());

    private Cast() {}

    /**
     * @param who a group, which is an organisation's code or begins with it; {@code amr#2} is a second person of that
     *     group, for steps that are kept apart; {@code public} is the applicant
     */
    public static Actor named(String who) {
        return who.equals(APPLICANT.organisation()) ? APPLICANT : member(who, Set.of(Role.CLERK));
    }

    static Actor supervisor(String who) {
        return member(who, Set.of(Role.CLERK, Role.SUPERVISOR));
    }

    /** Of the organisation whose topic this is. */
    static Actor worker(String topic) {
        return member(topic.split("-", 2)[0] + "-worker", Set.of());
    }

    private static Actor member(String who, Set<Role> roles) {
        String group = who.split("#", 2)[0];
        return new Actor("p-" + who.replace('#', '.'), group.split("-", 2)[0], roles, Set.of(group));
    }
}
