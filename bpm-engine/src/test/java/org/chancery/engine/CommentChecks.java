package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.PaperOffice.ALLOWANCE;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AMR_WANG;
import static org.chancery.engine.casework.BareEngine.AUDITOR;
import static org.chancery.engine.casework.BareEngine.TAX_ZHAO;
import static org.chancery.engine.casework.BareEngine.person;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Papers.Comment;
import org.chancery.engine.Papers.Internal;
import org.chancery.engine.Papers.InternalStatus;
import org.chancery.engine.Papers.Mention;
import org.chancery.engine.Papers.State;
import org.junit.jupiter.api.Test;

/** Tests the visibility and limits of comments, mentions and the internal status. */
abstract class CommentChecks extends InOneCase {

    CommentChecks(PaperOffice office) {
        super(office);
    }

    @Test
    void nothingInternalReachesTheApplicantOrThePublic() {
        List<Cases.Step> trail = engine.cases().trail(applicant, number);
        Cases.View view = engine.cases().view(applicant, number);
        long before = leaves();

        papers.comment(AMR_LI, number, "地址可疑", List.of(AMR_WANG));
        papers.setInternalStatus(AMR_LI, number, InternalStatus.SITE_VISIT);

        assertThat(internal(AMR_WANG).status()).isEqualTo(InternalStatus.SITE_VISIT);
        assertThat(papers.folder(applicant, number).internal()).isEmpty();
        assertThat(papers.folder(AUDITOR, number).internal()).isEmpty();
        Actor clerkToo = new Actor(applicant.personId(), "amr", Set.of(Role.CLERK), Set.of("amr"));
        assertThat(papers.folder(clerkToo, number).internal()).isEmpty();
        assertThat(engine.cases().trail(applicant, number)).isEqualTo(trail);
        assertThat(engine.cases().view(applicant, number)).isEqualTo(view);
        assertThat(told(before)).contains("\"commented\"").doesNotContain("\"case\"", "地址", AMR_WANG.personId());
        assertThat(told(before + 1)).contains("internal-status").doesNotContain("\"case\"", "SITE_VISIT");
        refused("not-found", () -> engine.cases().receipt(applicant, number, before));
        refused("paper.staff-only", () -> papers.comment(applicant, number, "hello", List.of()));
        refused("paper.staff-only", () -> papers.setInternalStatus(applicant, number, InternalStatus.NONE));
        refused("paper.mention-outsider", () -> papers.comment(AMR_LI, number, "hello", List.of(applicant)));
        refused("paper.mention-outsider", () -> papers.comment(AMR_LI, number, "hello", List.of(TAX_ZHAO)));
        refused("paper.comment-length", () -> papers.comment(AMR_LI, number, " ", List.of()));
        assertThat(leaves()).isEqualTo(before + 2);
    }

    @Test
    void anotherOrganisationReadsOnlyWhatMentionsIt() {
        Actor colleague = person("p-" + UUID.randomUUID(), "tax", Role.CLERK, "tax");
        papers.setInternalStatus(AMR_LI, number, InternalStatus.EXAMINING);
        papers.comment(AMR_LI, number, "内部意见", List.of());
        grant();
        String id = papers.comment(AMR_LI, number, "请留意", List.of(colleague));

        assertThat(internal(TAX_ZHAO)).isEqualTo(new Internal(InternalStatus.NONE, List.of()));
        assertThat(internal(colleague).comments()).extracting(Comment::text).containsExactly("请留意");
        assertThat(papers.unreadMentions(colleague)).isOne();
        assertThat(papers.mentions(person(colleague.personId(), "bank", Role.CLERK, "bank")))
                .as("after a move to another department")
                .isEmpty();

        papers.readMentions(colleague, number);
        assertThat(papers.unreadMentions(colleague)).isZero();
        assertThat(papers.mentions(colleague)).extracting(Mention::caseNumber).containsExactly(number);

        refused("paper.own-only", () -> papers.withdrawComment(AMR_WANG, number, id));
        papers.withdrawComment(AMR_LI, number, id);
        assertThat(papers.mentions(colleague)).isEmpty();
        assertThat(internal(AMR_WANG).comments())
                .extracting(Comment::state, Comment::text)
                .containsExactly(tuple(State.SHOWN, "内部意见"), tuple(State.WITHDRAWN, ""));
    }

    @Test
    void onePersonWritesSoMuchInACaseAndSoMuchInAnHour() {
        Actor talker = newClerk();
        for (int written = 0; written < Papers.MOST_COMMENTS; written++) {
            papers.comment(talker, number, "再看", List.of());
        }
        refused("paper.too-many-comments", () -> papers.comment(talker, number, "再看", List.of()));
        papers.comment(AMR_LI, number, "同事不受影响", List.of());

        file();
        refused("paper.too-often", () -> {
            for (int turn = 0; turn < ALLOWANCE.commentsPerHour() / 2; turn++) {
                papers.setInternalStatus(talker, number, InternalStatus.values()[1 + turn % 2]);
            }
        });
    }
}
