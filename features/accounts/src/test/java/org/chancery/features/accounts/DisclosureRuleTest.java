package org.chancery.features.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.features.accounts.PublicationPack.ANNOUNCE;
import static org.chancery.features.accounts.PublicationPack.FILE;
import static org.chancery.features.accounts.PublicationPack.PUBLISHED;
import static org.chancery.features.accounts.PublicationPack.SAVE;
import static org.chancery.features.accounts.PublicationPack.SPEND;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.chancery.engine.fixtures.SharedEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a release publishes nothing that derives from confidential data, unless it declares that (I12). */
class DisclosureRuleTest {

    private static final Actor ANALYST = new Actor("p-analyst", "amr", Set.of(Actor.Role.ANALYST), Set.of());
    private static final String READ_FILE = "findEntry; registerName=files; entryKey=key; entryValues=found=text";
    private static final String READ_NOTICE = READ_FILE.replace("files", "notices");
    private static final String READ_SAVINGS = "readBalance; bookName=savings; account=pot; balanceIn=left";
    private static final String ANNOUNCE_FOUND = ANNOUNCE.replace("=note", "=found");
    private static final String ANNOUNCE_TWICE = ANNOUNCE.replace("=note", "=twice");

    private final SharedEngine node = SharedEngine.borrow();

    @AfterEach
    void giveBack() {
        node.close();
    }

    private ModelCheckService.Result check(ModelFiles pack) {
        return node.service(ModelCheckService.class).check(ANALYST, PlaceholderTexts.addTo(pack));
    }

    private static ModelFiles pack(String properties, String... steps) {
        return PublicationPack.of(2, properties, steps);
    }

    private static ModelFiles edit(ModelFiles pack, String file, String from, String to) {
        return pack.with(Map.of(file, pack.texts().get(file).replace(from, to)));
    }

    private static List<String> describe(List<Finding> findings) {
        return findings.stream()
                .filter(finding -> finding.code().matches("(disclosure|publication)\\..*"))
                .map(finding -> Stream.of("name", "sources", "basis")
                        .filter(finding.details()::containsKey)
                        .map(detail -> " " + finding.details().get(detail))
                        .reduce(finding.code(), String::concat))
                .toList();
    }

    static Stream<Arguments> disclosures() {
        return Stream.of(
                Arguments.of("found files", pack("", READ_FILE, ANNOUNCE_FOUND)),
                Arguments.of("found files", pack("", READ_FILE, SPEND + "; transferPurpose=found")),
                Arguments.of("found files", pack("", READ_FILE, SPEND + "; transferReference=found")),
                Arguments.of("twice files", pack("", READ_FILE, SPEND.replace(":key", ":twice") + "; <twice=found")),
                Arguments.of("left savings", pack("", READ_SAVINGS, SPEND.replace("=sum", "=left"))),
                Arguments.of(
                        "left savings",
                        pack(
                                "",
                                SPEND.replace("transferMoney", "reserveMoney"),
                                READ_SAVINGS,
                                "settleReservation; earlierStep=grant-1; settledAmount=left")),
                Arguments.of("twice name", pack("", ANNOUNCE_TWICE + "; <twice=name = \"Li\"")),
                Arguments.of("twice caseNumber", pack("", ANNOUNCE_TWICE + "; <twice=caseNumber")),
                Arguments.of("left savings", pack(PUBLISHED, READ_SAVINGS)),
                Arguments.of("twice name", pack(PUBLISHED, FILE + "; <twice=name = \"Li\"")),
                Arguments.of(
                        "other files",
                        pack(
                                "",
                                READ_FILE,
                                "findEntry; registerName=notices; entryKey=found; entryValues=other=text",
                                ANNOUNCE.replace("=note", "=other"))),
                Arguments.of(
                        "name name",
                        edit(
                                pack(PUBLISHED, "wait"),
                                "cash.bpmn",
                                "targetRef='grant-2'/>",
                                "targetRef='grant-2'><conditionExpression>${name == 'Li'}</conditionExpression></sequenceFlow>"
                                        + "<sequenceFlow id='or' sourceRef='grant-1' targetRef='grant-2'/>")));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("disclosures")
    void publicDataMustNotDeriveFromConfidentialData(String valueAndSource, ModelFiles pack) {
        List<Finding> errors = check(pack).errors();

        assertThat(describe(errors)).as("%s", errors).containsExactly("disclosure.undeclared " + valueAndSource);
    }

    @Test
    void confidentialDataMayGoToConfidentialPlacesAndPublicDataAnywhere() {
        assertThat(check(pack(
                                "",
                                READ_FILE,
                                READ_SAVINGS,
                                FILE.replace("=note", "=found"),
                                SAVE.replace("=sum", "=left")))
                        .errors())
                .isEmpty();
        assertThat(check(pack(PUBLISHED, READ_NOTICE, ANNOUNCE_FOUND, SPEND)).errors())
                .isEmpty();
    }

    @Test
    void approverSeesWhatIsPublishedAndEachDeclaredDisclosure() {
        ModelCheckService.Result result = check(pack(
                PUBLISHED + "; discloses=left; legalBasis=Budget Act 14",
                READ_SAVINGS,
                READ_FILE,
                ANNOUNCE_FOUND + "; discloses=found; legalBasis=Tender Act 45"));

        assertThat(result.errors()).isEmpty();
        assertThat(describe(result.publications()))
                .containsExactlyInAnyOrder(
                        "publication.process grant",
                        "publication.register notices",
                        "publication.book budget",
                        "disclosure.declared left savings Budget Act 14",
                        "disclosure.declared found files Tender Act 45");
    }

    @Test
    void disclosureNeedsALegalBasisAndCoversOnlyItsOwnStep() {
        assertThat(describe(check(pack("", READ_FILE, ANNOUNCE_FOUND + "; discloses=found"))
                        .errors()))
                .containsExactly("disclosure.undeclared found files");
        assertThat(describe(check(pack("discloses=found; legalBasis=Act 1", READ_FILE, ANNOUNCE_FOUND))
                        .errors()))
                .containsExactly("disclosure.undeclared found files");
    }

    @Test
    void packOfTheFirstFormatOnlyGetsWarnings() {
        ModelCheckService.Result result = check(PublicationPack.of(1, "", READ_FILE, ANNOUNCE_FOUND));

        assertThat(result.errors()).isEmpty();
        assertThat(describe(result.warnings())).containsExactly("disclosure.undeclared found files");
        assertThat(describe(result.publications())).doesNotContain("publication.process grant");
    }

    @Test
    void bookWithTransfersCannotBecomePublished() {
        ModelFiles pack = pack("", "wait");
        ModelFiles opened = edit(pack, "savings.book", "\"published\":false", "\"published\":true");
        node.models().deploy(ANALYST, "grant", pack.resources());
        assertThat(check(opened).errors()).isEmpty();

        BookFixture.importTransfers(node, "savings", List.of(BookFixture.posting("source", "payee:A", "1")));

        assertThat(check(opened).errors()).extracting(Finding::code).containsExactly("book.in-use");
    }
}
