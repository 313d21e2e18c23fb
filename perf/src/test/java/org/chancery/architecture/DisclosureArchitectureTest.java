package org.chancery.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Fails when another class starts to decrypt personal data, until someone has decided whether that is a disclosure. */
class DisclosureArchitectureTest {

    private static final String DECRYPTION =
            "(JointSubjectKey|PersonalFieldCipher|PersonalValueStore|Encrypted|EngineTransaction|EngineRuntime|DocumentContext|StoredParty|EntryKeys|VaultCipher|EncryptedColumn)\\.decrypt.*"
                    + "|PersonalFieldStore\\.findReadable|EntryVersion\\.read"
                    + "|PersonalFieldRepository\\.(findByCase|findAllRows|findListEntries|decryptAll)";

    /**
     * These ask the disclosure gate before anyone sees the data, or serve a class that does. {@code
     * DocumentContentReader} also serves the attachments of public notices, which a release has declared public.
     */
    private static final String GATED = """
            BankExchange CaseDataSubjects CaseDocumentStore CaseFieldReader DefaultBookApprovalService
            DefaultIssuedDocumentService DefaultPrintService
            DefaultRegisterLoadService DefaultRegisterService DefaultUserTaskService DocumentContentReader DocumentContext
            EncryptedColumn EntryKeys EntryVersion ExchangeContent PreparedDocumentRepository
            AccessLog RecordedFieldDecryptor RegisterStepExecutor StoredParty VaultFileStore
            VaultRepository""";

    /** These use the data within the engine, or show it only to the person who entered it or whom it is about. */
    private static final String INTERNAL = """
            CaseOpener ContactRepository DataSubjectResolver DefaultApplicationDraftService EntryFactory EntryRequests
            AnswerCorrector LetterReader HolderIndex DocumentChecklistReader ExpressionScope OriginalAnswers
            InboxPreferenceStore MoneyStepExecutor PersonalDataBlindIndex PersonalFieldCipher PersonalFieldRepository
            PayeeCheck PersonalValueSession PresentationRepository PublicReasonValidator Reconciler RegisterReader
            RowPlanner ScenarioCase ExecutionTaskContext SubjectResolver
            TaskDraftStore EngineTransaction OperatonRuntime PersonalValue
            AuthoredRowReader ForeignMessageVerifier SubmissionMatcher""";

    /** These show the office's own notes or sign-in data, or serve an offline audit. The tracker does not list such reads. */
    private static final String UNTRACKED = """
            AccountRepository CommentStore DefaultEntryErasureService FontIncidentStore IncidentCommentStore LoginCipher PrivateValueReader""";

    @Test
    void onlyKnownClassesDecryptPersonalData() {
        JavaClasses classes = RepositoryClasses.mainCode("org.chancery.engine..", "org.chancery.features..");
        List<String> decrypting = classes.stream()
                .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                .filter(DisclosureArchitectureTest::decrypts)
                .map(access -> access.getOriginOwner().getName().replaceAll(".*\\.|\\$.*", ""))
                .distinct()
                .toList();

        assertThat(decrypting)
                .containsExactlyInAnyOrder(
                        String.join(" ", GATED, INTERNAL, UNTRACKED).split("\\s+"));
    }

    private static boolean decrypts(JavaAccess<?> access) {
        return (access.getTargetOwner().getSimpleName() + "." + access.getName()).matches(DECRYPTION);
    }
}
