package org.chancery.features.attestations.engine;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.engine.spi.scenario.ScenarioAssertion;
import org.chancery.engine.spi.scenario.ScenarioContext;
import org.chancery.engine.spi.scenario.ScenarioExtension.Sentence;
import org.chancery.engine.spi.scenario.ScenarioLine;
import org.chancery.engine.spi.scenario.ScenarioValueCodec;
import org.chancery.engine.spi.scenario.SentenceWording;
import org.chancery.features.attestations.CredentialService;
import org.chancery.features.attestations.EndorsementService;
import org.chancery.features.attestations.PresentationService;
import org.chancery.features.attestations.SignatureService;
import org.chancery.features.attestations.SimulatedDevice;
import org.chancery.features.attestations.token.Credential;
import org.chancery.features.attestations.token.Endorsement;
import org.chancery.features.attestations.token.Jwt;
import org.chancery.features.attestations.token.TrustedIssuer;
import org.chancery.features.registers.IssuedDocumentService;
import org.chancery.features.registers.engine.RegisterSentences;

/** The scenario sentences about credentials, signatures and endorsements. */
final class AttestationSentences {

    private static final String ACCEPTED = "accepted";

    static final List<Sentence> ALL = List.of(
            action("issuer <issuer> is trusted", "签发方 <签发方> 受信任", AttestationSentences::trust),
            action(
                    "the status list of <issuer> is <condition>",
                    "签发方 <签发方> 的状态列表是 <状况>",
                    (line, scenario) -> service(scenario, SimulatedIssuerService.class)
                            .setCondition(
                                    line.argument(0), line.enumArgument(1, SimulatedIssuerService.Condition.class))),
            action(
                    "the applicant presents <type> from <issuer>|the applicant presents <type> from <issuer> and is refused as <reason>",
                    "申请人出示 <类型> 签发方 <签发方>|申请人出示 <类型> 签发方 <签发方> 因 <原因> 被拒",
                    (line, scenario) -> expect(
                            line.argument(2),
                            () -> present(
                                    scenario,
                                    scenario.applicant(),
                                    line.argument(0),
                                    line.argument(1),
                                    line.values()))),
            action(
                    "<group> presents <type> from <issuer>",
                    "<部门> 出示 <类型> 签发方 <签发方>",
                    (line, scenario) -> present(
                            scenario,
                            scenario.actor(line.argument(0)),
                            line.argument(1),
                            line.argument(2),
                            line.values())),
            action(
                    "the applicant signs <document>|the applicant signs <document> and is refused as <reason>",
                    "申请人签署 <文书>|申请人签署 <文书> 因 <原因> 被拒",
                    (line, scenario) -> expect(
                            line.argument(1), () -> sign(scenario, scenario.applicant(), line.argument(0), line))),
            action(
                    "party <party> signs <document>",
                    "当事人 <当事人> 签署 <文书>",
                    (line, scenario) -> sign(
                            scenario, scenario.actor(ScenarioActors.PARTY + line.argument(0)), line.argument(1), line)),
            action(
                    "issuer <issuer> endorses the case|issuer <issuer> endorses the case and is refused as <reason>",
                    "签发方 <签发方> 为办件背书|签发方 <签发方> 为办件背书 因 <原因> 被拒",
                    (line, scenario) -> expect(line.argument(1), () -> endorse(scenario, line.argument(0)))));

    private AttestationSentences() {}

    private static Sentence action(String english, String chinese, BiConsumer<ScenarioLine, ScenarioContext> step) {
        return new Sentence(new SentenceWording(english, chinese), true, step);
    }

    private static <T> T service(ScenarioContext scenario, Class<T> type) {
        return scenario.service(type);
    }

    /** @param reason the last part of an error code; empty if the action must succeed */
    private static void expect(String reason, Runnable action) {
        String outcome = ACCEPTED;
        try {
            action.run();
        } catch (EngineException.NotPermitted refused) {
            if (reason.isEmpty()) {
                throw refused;
            }
            outcome = refused.code().substring(refused.code().indexOf('.') + 1);
        }
        ScenarioAssertion.assertEqual(reason.isEmpty() ? ACCEPTED : reason, outcome);
    }

    /** Loads the issuer into the trust register with its simulated address and key, and the line's other values. */
    private static void trust(ScenarioLine line, ScenarioContext scenario) {
        String name = line.argument(0);
        service(scenario, SimulatedIssuerService.class)
                .setCondition(name, SimulatedIssuerService.Condition.WORKING); // fails outside a sandbox
        Map<String, String> cells = new HashMap<>(Map.of(
                "issuerName",
                name,
                "issuerUrl",
                SimulatedIssuers.urlOf(name),
                "trustedFrom",
                "2000-01-01",
                "keys",
                JsonCodec.write(Map.of(
                        "keys",
                        List.of(Jwt.publicKey(SimulatedIssuers.keyOf(name)).toJSONObject())))));
        line.values().keySet().forEach(field -> cells.put(field, line.textValue(field)));
        RegisterSentences.load(scenario, TrustedIssuer.REGISTER, cells);
    }

    /** With the issuer {@code self}, the user collects their newest document of the type, and presents all of it. */
    private static void present(
            ScenarioContext scenario, Actor user, String type, String issuer, Map<String, Object> values) {
        SimulatedDevice wallet = new SimulatedDevice(user.personId());
        Instant now = scenario.clock().instant();
        String credential;
        List<String> claims;
        if (issuer.equals(TrustedIssuer.SELF)) {
            IssuedDocumentService documents = service(scenario, IssuedDocumentService.class);
            String code = documents.listOwn(user, 0, 100).stream()
                    .map(IssuedDocumentService.OwnDocument::document)
                    .filter(document -> document.type().equals(type))
                    .min(Comparator.comparing(IssuedDocumentService.IssuedDocument::validity))
                    .orElseThrow(() -> new EngineException.NotFound("document", type))
                    .code();
            CredentialService credentials = service(scenario, CredentialService.class);
            credential = wallet.collect(credentials, credentials.offer(user, code), now);
            claims = documents.get(user, code).fields().stream()
                    .map(IssuedDocumentService.Field::key)
                    .filter(key -> !Credential.RESERVED.contains(key))
                    .toList();
        } else {
            credential = new Credential(
                            SimulatedIssuers.urlOf(issuer),
                            Credential.toVct(type),
                            Optional.empty(),
                            SimulatedIssuers.statusUriOf(issuer),
                            0,
                            ScenarioValueCodec.toVariables(values))
                    .sign(SimulatedIssuers.keyOf(issuer), wallet.publicKey(), now);
            claims = List.copyOf(values.keySet());
        }
        PresentationService presentations = service(scenario, PresentationService.class);
        PresentationService.Request request = presentations.request(user, type, claims);
        presentations.accept(request.state(), wallet.present(credential, request.clientId(), request.nonce(), now));
    }

    /** The values {@code passkey}, any name, and {@code synced} describe the key. */
    private static void sign(ScenarioContext scenario, Actor signer, String document, ScenarioLine line) {
        SignatureService signatures = service(scenario, SignatureService.class);
        String caseNumber = scenario.caseNumber();
        int number = signatures.list(signer, caseNumber).reversed().stream()
                .filter(summary -> summary.name().equals(document))
                .findFirst()
                .orElseThrow(() -> scenario.notOpen(document))
                .number();
        signatures.sign(
                signer,
                caseNumber,
                number,
                new SimulatedDevice(signer.personId() + line.textValue("passkey"))
                        .sign(
                                signatures.get(signer, caseNumber, number).bytes(),
                                line.textValue("synced").equals("true")));
    }

    private static void endorse(ScenarioContext scenario, String issuer) {
        EndorsementService endorsements = service(scenario, EndorsementService.class);
        Actor auditor = new Actor("p-auditor", "audit", Set.of(Actor.Role.AUDITOR), Set.of());
        EndorsementService.Progress step = endorsements.list(auditor, scenario.caseNumber()).stream()
                .findFirst()
                .orElseThrow(() -> scenario.notOpen(AwaitEndorsementTask.TEMPLATE.name()));
        endorsements.add(Endorsement.sign(
                SimulatedIssuers.keyOf(issuer),
                SimulatedIssuers.urlOf(issuer),
                step.purpose(),
                step.commitment(),
                scenario.clock().instant()));
    }
}
