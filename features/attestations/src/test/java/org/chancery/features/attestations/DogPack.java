package org.chancery.features.attestations;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.fixtures.CompactBpmn;
import org.chancery.features.attestations.token.TrustedIssuer;
import org.chancery.features.registers.IssuedDocumentService;
import org.chancery.features.registers.RegisterService;
import org.chancery.features.registers.engine.RegisterSentences;

/** Small services that use every template: a dog licence, its use in a form, a signed sale, and an endorsement. */
public final class DogPack {

    public static final String LICENCE = "dog-licence";
    public static final String KEEPER = "Marked-Keeper-7Q";

    private static final String ENTRY = "registerName=dogs;entryKey=chip";

    private static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <process id="dog" name="Dog licence" isExecutable="true">
                <startEvent id="a0" FORM(apply)/>
                <serviceTask id="a1" TASK(createEntry)>[ENTRY;entryValues=breed,until;personalValues=keeper,born]</serviceTask>
                <serviceTask id="a2" TASK(issueDocument)>[ENTRY;documentType=dog-licence]</serviceTask>
                <endEvent id="a3"/>
                FLOWS(a0 a1 a2 a3)
              </process>
              <process id="suspend" name="Suspend" isExecutable="true">
                <startEvent id="b0" FORM(change)/>
                <serviceTask id="b1" TASK(updateEntry)>[ENTRY;entryValues=suspended]</serviceTask>
                <endEvent id="b2"/>
                FLOWS(b0 b1 b2)
              </process>
              <process id="revoke" name="Revoke" isExecutable="true">
                <startEvent id="c0" FORM(change)/>
                <serviceTask id="c1" TASK(closeEntry)>[ENTRY]</serviceTask>
                <endEvent id="c2"/>
                FLOWS(c0 c1 c2)
              </process>
              <process id="park" name="Dog park" isExecutable="true">
                <startEvent id="d0" FORM(visit)/>
                <serviceTask id="d1" TASK(verifyCredential)>
                  [credentialType=dog-licence;claimValues=shownBreed=breed;personalClaimValues=shownKeeper=keeper;credentialFacts=source=issuer]</serviceTask>
                <userTask id="admit" camunda:candidateGroups="amr" FORM(admit)/>
                <serviceTask id="d3" TASK(verifyCredential)>[credentialType=dog-licence;recheck=true]</serviceTask>
                <endEvent id="d4"/>
                FLOWS(d0 d1 admit d3 d4)
              </process>
              <process id="mistake" name="Revoke, and then fail" isExecutable="true">
                <startEvent id="g0" FORM(change)/>
                <serviceTask id="g1" TASK(closeEntry)>[ENTRY]</serviceTask>
                <serviceTask id="g2" TASK(verifyCredential)>[credentialType=dog-licence]</serviceTask>
                <endEvent id="g3"/>
                FLOWS(g0 g1 g2 g3)
              </process>
              <process id="sale" name="Sale of a dog" isExecutable="true">
                <startEvent id="e0" FORM(apply)/>
                <serviceTask id="e1" TASK(prepareDocument)>[documentName=contract;documentFields=chip,keeper;signers=applicant;documentReaders=amr]</serviceTask>
                <userTask id="sign" name="Sign" camunda:assignee="${applicant}" FORM(confirm)/>
                <serviceTask id="e3" TASK(checkSignature)>[documentName=contract;signedBy=applicant;signatureFacts=soleControl]</serviceTask>
                <serviceTask id="e4" TASK(sealDocument)>[documentName=contract;sealName=amr]</serviceTask>
                <serviceTask id="e5" TASK(sealDocument)>[documentName=contract;sealName=amr-sm2]</serviceTask>
                <endEvent id="e6"/>
                FLOWS(e0 e1 sign e3 e4 e5 e6)
              </process>
              <process id="export" name="Export of a dog" isExecutable="true">
                [publicFacts=chip]
                <startEvent id="f0" FORM(change)/>
                <serviceTask id="f1" TASK(awaitEndorsement)>[commitment=chip;endorsementPurpose=export;endorsers=north,south,west;endorsementsNeeded=2]</serviceTask>
                <endEvent id="f2"/>
                FLOWS(f0 f1 f2)
              </process>
            </definitions>""";

    private static final String CHIP = field("textfield", "chip", true) + ", \"validate\": {\"required\": true}";
    private static final String SUSPENDED = field("checkbox", "suspended", true);
    private static final List<String> FIELDS = List.of(
            CHIP,
            field("textfield", "breed", true),
            date("until", true),
            field("textfield", "keeper", false),
            date("born", false));

    private DogPack() {}

    private static String field(String type, String key, boolean isPublic) {
        return "\"type\": \"%s\", \"key\": \"%s\", \"label\": \"%2$s\", \"properties\": {\"privacy\": \"%s\"}"
                .formatted(type, key, isPublic ? "public" : "personal");
    }

    private static String date(String key, boolean isPublic) {
        return field("datetime", key, isPublic) + ", \"subtype\": \"date\"";
    }

    private static String form(String id, String rules, List<String> fields) {
        return "{\"id\": \"%s\", \"type\": \"default\", %s \"components\": [%s]}"
                .formatted(
                        id,
                        rules,
                        IntStream.range(0, fields.size())
                                .mapToObj(i -> "{\"id\": \"c" + i + "\", " + fields.get(i) + "}")
                                .collect(Collectors.joining(",")));
    }

    public static ModelFiles files() {
        String link = """
                "type": "text", "text": "[Show your licence](present?type=dog-licence&claims=breed,keeper)\"""";
        String credential = """
                "type": "textfield", "key": "licence", "label": "Licence", "properties": {"privacy": "public", "lookup": "credential:dog-licence", "prefill": "breed"}""";
        return ModelFiles.of(Map.of(
                "dog.bpmn",
                        CompactBpmn.expand(BPMN.replace("ENTRY", ENTRY)
                                .replaceAll("TASK\\((\\w+)\\)", "camunda:delegateExpression='\\${$1}'")),
                "apply.form", form("apply", "", FIELDS),
                "change.form", form("change", "", List.of(CHIP, SUSPENDED)),
                "confirm.form", form("confirm", "", List.of(field("checkbox", "agreed", true))),
                "visit.form", form("visit", "", List.of(link, credential, field("textfield", "breed", true))),
                "admit.form",
                        form(
                                "admit",
                                "",
                                Stream.of(
                                                field("textfield", "shownBreed", true),
                                                field("textfield", "source", true),
                                                field("textfield", "shownKeeper", false))
                                        .map(field -> field + ", \"readonly\": true")
                                        .toList()),
                "dogs.register",
                        form(
                                "dogs",
                                """
                        "register": {"key": "chip", "custodian": "amr", "documents": {"dog-licence": {
                          "fields": ["chip", "breed", "until", "keeper", "born"], "validUntil": "until", "suspendedIf": "suspended",
                          "predicates": {"over18": "born + duration(\\"P18Y\\") <= today", "over65": "born + duration(\\"P65Y\\") <= today"}}}},""",
                                Stream.concat(FIELDS.stream(), Stream.of(SUSPENDED))
                                        .toList())));
    }

    /** Returns the application for a licence, or for a sale. */
    public static Map<String, Object> application(String chip) {
        return Map.of("chip", chip, "breed", "Beagle", "until", "2070-01-31", "keeper", KEEPER, "born", "1990-03-07");
    }

    public static String start(Engine engine, Actor applicant, String service, Map<String, Object> form) {
        return engine.cases().start(applicant, service, form, UUID.randomUUID().toString());
    }

    /** Returns the document's code. */
    public static String issueLicence(Engine engine, Actor holder, String chip) {
        return engine.service(IssuedDocumentService.class)
                .list(holder, start(engine, holder, "dog", application(chip)))
                .getFirst()
                .code();
    }

    public static void completeTask(Engine engine, Actor user, String caseNumber) {
        engine.tasks()
                .complete(
                        user, engine.tasks().inbox(user, caseNumber).getFirst().id(), Map.of());
    }

    /** Loads a row as two clerks of the custodian would, and waits until it is written. */
    public static void load(Engine engine, String register, Map<String, String> cells) {
        RegisterService registers = engine.service(RegisterService.class);
        String key = cells.get(
                registers.get(RegisterService.ANONYMOUS, register).declaration().key());
        IntSupplier version = () -> registers
                .findPublic(RegisterService.ANONYMOUS, register, key)
                .map(RegisterService.Entry::version)
                .orElse(0);
        int before = version.getAsInt();
        RegisterSentences.load(engine, register, cells);
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> version.getAsInt() > before);
    }

    public static void trust(Engine engine, String name, String url, String keys, String mayIssue, String mayEndorse) {
        load(
                engine,
                TrustedIssuer.REGISTER,
                Map.of(
                        "issuerName",
                        name,
                        "issuerUrl",
                        url,
                        "keys",
                        keys,
                        "mayIssue",
                        mayIssue,
                        "mayEndorse",
                        mayEndorse,
                        "trustedFrom",
                        "2020-01-01"));
    }
}
