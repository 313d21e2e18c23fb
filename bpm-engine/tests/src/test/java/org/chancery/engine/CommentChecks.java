package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.DocumentFixture.QUOTA;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AMR_WANG;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;
import static org.chancery.engine.fixtures.TestActors.TAX_ZHAO;
import static org.chancery.engine.fixtures.TestActors.person;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.document.DocumentService.Comment;
import org.chancery.engine.api.document.DocumentService.InternalNotes;
import org.chancery.engine.api.document.DocumentService.InternalStatus;
import org.chancery.engine.api.document.DocumentService.Mention;
import org.chancery.engine.api.document.DocumentService.State;
import org.junit.jupiter.api.Test;

/** Tests the visibility and limits of comments, mentions and the internal status. */
abstract class CommentChecks extends AbstractCaseDocumentChecks {

    CommentChecks(DocumentFixture fixture) {
        super(fixture);
    }

    @Test
    void nothingInternalReachesTheApplicantOrThePublic() {
        List<CaseService.Step> trail = engine.cases().auditTrail(applicant, number);
        CaseService.View view = engine.cases().view(applicant, number);
        long before = ledgerSize();

        documentService.comment(AMR_LI, number, "地址可疑", List.of(AMR_WANG));
        documentService.setInternalStatus(AMR_LI, number, InternalStatus.SITE_VISIT);

        assertThat(internalNotes(AMR_WANG).status()).isEqualTo(InternalStatus.SITE_VISIT);
        assertThat(documentService.documentSet(applicant, number).internal()).isEmpty();
        assertThat(documentService.documentSet(AUDITOR, number).internal()).isEmpty();
        Actor clerkToo = new Actor(applicant.personId(), "amr", Set.of(Role.CLERK), Set.of("amr"));
        assertThat(documentService.documentSet(clerkToo, number).internal()).isEmpty();
        assertThat(engine.cases().auditTrail(applicant, number)).isEqualTo(trail);
        assertThat(engine.cases().view(applicant, number)).isEqualTo(view);
        assertThat(publicRecord(before))
                .contains("\"commented\"")
                .doesNotContain("\"case\"", "地址", AMR_WANG.personId());
        assertThat(publicRecord(before + 1)).contains("internal-status").doesNotContain("\"case\"", "SITE_VISIT");
        assertRejected("not-found", () -> engine.cases().receipt(applicant, number, before));
        assertRejected("document.staff-only", () -> documentService.comment(applicant, number, "hello", List.of()));
        assertRejected(
                "document.staff-only", () -> documentService.setInternalStatus(applicant, number, InternalStatus.NONE));
        assertRejected(
                "document.mention-outsider",
                () -> documentService.comment(AMR_LI, number, "hello", List.of(applicant)));
        assertRejected(
                "document.mention-outsider", () -> documentService.comment(AMR_LI, number, "hello", List.of(TAX_ZHAO)));
        assertRejected("document.comment-length", () -> documentService.comment(AMR_LI, number, " ", List.of()));
        assertThat(ledgerSize()).isEqualTo(before + 2);
    }

    @Test
    void anotherOrganisationReadsOnlyWhatMentionsIt() {
        Actor colleague = person("p-" + UUID.randomUUID(), "tax", Role.CLERK, "tax");
        documentService.setInternalStatus(AMR_LI, number, InternalStatus.EXAMINING);
        documentService.comment(AMR_LI, number, "内部意见", List.of());
        grant();
        String id = documentService.comment(AMR_LI, number, "请留意", List.of(colleague));

        assertThat(internalNotes(TAX_ZHAO)).isEqualTo(new InternalNotes(InternalStatus.NONE, List.of()));
        assertThat(internalNotes(colleague).comments())
                .extracting(Comment::text)
                .containsExactly("请留意");
        assertThat(documentService.unreadMentions(colleague)).isOne();
        assertThat(documentService.mentions(person(colleague.personId(), "bank", Role.CLERK, "bank")))
                .as("after a move to another department")
                .isEmpty();

        documentService.markMentionsRead(colleague, number);
        assertThat(documentService.unreadMentions(colleague)).isZero();
        assertThat(documentService.mentions(colleague))
                .extracting(Mention::caseNumber)
                .containsExactly(number);

        assertRejected("document.author-only", () -> documentService.withdrawComment(AMR_WANG, number, id));
        documentService.withdrawComment(AMR_LI, number, id);
        assertThat(documentService.mentions(colleague)).isEmpty();
        assertThat(internalNotes(AMR_WANG).comments())
                .extracting(Comment::state, Comment::text)
                .containsExactly(tuple(State.SHOWN, "内部意见"), tuple(State.WITHDRAWN, ""));
    }

    @Test
    void commentsAreLimitedPerCaseAndPerHour() {
        Actor commenter = newClerk();
        for (int written = 0; written < DocumentService.MAX_COMMENTS; written++) {
            documentService.comment(commenter, number, "再看", List.of());
        }
        assertRejected("document.too-many-comments", () -> documentService.comment(commenter, number, "再看", List.of()));
        documentService.comment(AMR_LI, number, "同事不受影响", List.of());

        submit();
        assertRejected("document.rate-limited", () -> {
            for (int turn = 0; turn < QUOTA.commentsPerHour() / 2; turn++) {
                documentService.setInternalStatus(commenter, number, InternalStatus.values()[1 + turn % 2]);
            }
        });
    }
}
