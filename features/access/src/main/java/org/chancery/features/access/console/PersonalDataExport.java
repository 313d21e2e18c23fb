package org.chancery.features.access.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.chancery.engine.AccountService;
import org.chancery.engine.Actor;
import org.chancery.engine.CaseService;
import org.chancery.engine.UserAccount;
import org.chancery.features.access.ConsentService.Consent;
import org.chancery.features.access.TrackerEntry;
import tools.jackson.databind.json.JsonMapper;

/** What the server adds to a citizen's export. Their browser adds the vault. */
record PersonalDataExport(
        String username,
        UserAccount.Profile profile,
        List<Case> cases,
        List<Consent> consents,
        List<TrackerEntry> tracker) {

    record Case(CaseService.Summary summary, List<CaseService.Field> fields) {}

    /** Ignores any staff role of the user, which would add other people's cases. */
    static PersonalDataExport collect(AccessScreenContext context, Actor user) {
        Actor citizen = new Actor(user.personId(), user.organisation(), Set.of(Actor.Role.APPLICANT), Set.of());
        CaseService service = context.engine().cases();
        List<Case> cases = new ArrayList<>();
        List<CaseService.Summary> page;
        do {
            page = service.list(citizen, "", cases.size(), CaseService.MAX_RESULTS);
            page.forEach(summary -> cases.add(
                    new Case(summary, service.view(citizen, summary.number()).fields())));
        } while (page.size() == CaseService.MAX_RESULTS);
        UserAccount account = context.engine()
                .service(AccountService.class)
                .findByPersonId(user.personId())
                .orElseThrow();
        return new PersonalDataExport(
                account.username(),
                account.profile(),
                cases,
                context.consents().list(citizen),
                context.tracker().list(citizen));
    }

    byte[] toJson() {
        return JsonMapper.shared().writeValueAsBytes(this);
    }
}
