package org.chancery.console.parties;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.engine.api.cases.PartyService;
import org.chancery.engine.api.node.Engine;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves a case's parties and invitations as JSON, with the same permissions as the console. */
@RestController
@PermitAll
@RequestMapping("/api/cases/{number}/parties")
class PartyController {

    private final PartyService parties;

    PartyController(Engine engine) {
        this.parties = engine.service(PartyService.class);
    }

    @Operation(summary = "Lists a case's parties; for the applicant, with the invitations not yet accepted")
    @GetMapping
    List<CaseParty> listParties(@PathVariable String number) {
        return parties.list(CurrentUser.actor(), number).stream()
                .map(party -> new CaseParty(
                        party.name(),
                        party.personId().isPresent(),
                        party.invitation(),
                        party.invitation().map(invitation -> JoinCaseView.path(number, invitation))))
                .toList();
    }

    @Operation(summary = "Replaces a party's invitation that has not been accepted")
    @PostMapping("/{party}/invitation")
    List<CaseParty> replaceInvitation(@PathVariable String number, @PathVariable String party) {
        parties.replaceInvitation(CurrentUser.actor(), number, party);
        return listParties(number);
    }

    @Operation(summary = "Accepts an invitation, which makes the caller a party of the case")
    @PostMapping
    List<CaseParty> joinCase(@PathVariable String number, @RequestBody Acceptance acceptance) {
        parties.join(CurrentUser.actor(), number, Objects.requireNonNullElse(acceptance.invitation(), ""));
        return listParties(number);
    }

    /** @param link the path of the console's page that accepts the invitation */
    record CaseParty(String name, boolean joined, Optional<String> invitation, Optional<String> link) {}

    record Acceptance(String invitation) {}
}
