package org.chancery.engine.identityproofing;

import java.util.List;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.IdentityBindingService;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.engine.spi.scenario.ScenarioAssertion;
import org.chancery.engine.spi.scenario.ScenarioContext;
import org.chancery.engine.spi.scenario.ScenarioExtension;
import org.chancery.engine.spi.scenario.ScenarioLine;
import org.chancery.engine.spi.scenario.SentenceWording;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateExtension;

/** Lets a pack prove identities. */
public final class IdentityProofingModule implements TemplateExtension, ScenarioExtension {

    private static final Actor OTHER = ScenarioActors.named(ScenarioActors.PARTY + "other-holder");

    private static final List<Sentence> SENTENCES = List.of(
            new Sentence(
                    new SentenceWording("another account is verified as <key>", "另一账号已实名认证为 <键>"),
                    true,
                    (line, scenario) -> identities(scenario).provision(OTHER.personId(), "Other", line.argument(0))),
            new Sentence(
                    new SentenceWording("the other account keeps its number", "另一账号保留其号码"),
                    true,
                    (line, scenario) -> identities(scenario).keepIdentifier(OTHER)),
            new Sentence(
                    new SentenceWording("the applicant's verified number is <key>", "申请人的实名号码是 <键>"),
                    false,
                    (line, scenario) -> assertNumber(line, scenario, scenario.applicant())),
            new Sentence(
                    new SentenceWording("the other account's verified number is <key>", "另一账号的实名号码是 <键>"),
                    false,
                    (line, scenario) -> assertNumber(line, scenario, OTHER)));

    @Override
    public String id() {
        return "identity-proofing";
    }

    @Override
    public List<TaskTemplate> taskTemplates() {
        return Stream.concat(BindIdentityTask.TEMPLATES.stream(), Stream.of(CompareIdentityTask.TEMPLATE))
                .toList();
    }

    @Override
    public List<Sentence> sentences() {
        return SENTENCES;
    }

    private static void assertNumber(ScenarioLine line, ScenarioContext scenario, Actor person) {
        ScenarioAssertion.assertEqual(
                line.argument(0),
                scenario.service(AccountService.class)
                        .findByPersonId(person.personId())
                        .map(account -> account.profile().verifiedIdentifier())
                        .filter(number -> !number.isEmpty())
                        .orElse("nothing"));
    }

    private static IdentityBindingService identities(ScenarioContext scenario) {
        return scenario.service(IdentityBindingService.class);
    }
}
