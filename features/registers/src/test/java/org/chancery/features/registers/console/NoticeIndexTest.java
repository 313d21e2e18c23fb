package org.chancery.features.registers.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.features.registers.RegisterFixture.PARCELS;

import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.chancery.features.registers.RegisterFixture;
import org.chancery.features.registers.RegisterService.Entry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NoticeIndexTest {

    private static final LocalDate TODAY = LocalDate.now().plusDays(1); // in any time zone
    private static final LocalDate LATER = TODAY.plusYears(1);

    private static RegisterFixture node;

    @BeforeAll
    static void start(@TempDir Path directory) {
        node = new RegisterFixture(directory, "open");
    }

    @AfterAll
    static void checkAndStop() {
        node.close();
    }

    private static NoticeIndex newIndex(int capacity) {
        return new NoticeIndex(
                node.registers(),
                PARCELS,
                ZoneOffset.UTC,
                capacity,
                entry -> entry.values().toString());
    }

    @Test
    void changeIsFoundAtOnceAndPersonalValuesNever() {
        NoticeIndex index = newIndex(100);
        assertThat(index.search("胡杨", TODAY).notices()).isEmpty();

        node.file("create", "A-1", "size", 1, "street", "北胡杨路", "name", "马示例");

        assertThat(index.search("胡杨", TODAY).notices()).extracting(Notice::key).containsExactly("A-1");
        assertThat(index.search("马示例", TODAY).notices()).isEmpty();
        assertThat(index.search("胡杨大道", TODAY).exact()).isFalse();
        assertThat(index.search("胡杨大道", TODAY).notices()).hasSize(1);
    }

    @Test
    void laterVersionIsListedFromItsFirstDay() {
        node.file("create", "B-1", "size", 1, "street", "Poplar");
        node.file("update", "B-1", "size", 2, "day", LATER.toString());
        NoticeIndex index = newIndex(100);

        assertThat(index.search("poplar", TODAY).notices())
                .extracting(notice -> notice.entry().version())
                .containsExactly(1);
        assertThat(index.search("poplar", LATER).notices())
                .extracting(notice -> notice.entry().version())
                .containsExactly(2);
    }

    @Test
    void entryThatDoesNotApplyYetShowsItsFirstVersionAndAnnouncesTheNext() {
        node.file("create", "D-1", "size", 1, "street", "Willow", "day", LATER.toString());
        node.file("update", "D-1", "size", 2, "day", LATER.plusDays(60).toString());
        node.file("close", "D-1", "day", LATER.plusDays(180).toString());

        Notice notice = newIndex(100).search("willow", TODAY).notices().getFirst();

        assertThat(notice.entry().validFrom()).isEqualTo(LATER);
        assertThat(notice.next().map(Entry::validFrom)).contains(LATER.plusDays(60));
    }

    @Test
    void repealIsNewsWhenItIsRecordedAndWhenItTakesEffect() {
        NoticeIndex index = newIndex(100);
        node.file("create", "E-1", "size", 1, "street", "Maple");
        node.file("create", "E-2", "size", 1, "street", "Maple");
        node.file("close", "E-1", "day", LATER.toString());
        assertThat(index.search("maple", TODAY).notices())
                .extracting(Notice::key)
                .startsWith("E-1");

        node.file("create", "E-3", "size", 1, "street", "Maple");

        assertThat(index.search("maple", TODAY).notices())
                .extracting(Notice::key)
                .startsWith("E-3");
        assertThat(index.search("maple", LATER).notices())
                .extracting(Notice::key)
                .startsWith("E-1");
    }

    @Test
    void fullIndexKeepsTheNewestAndSaysSo() {
        for (String key : new String[] {"C-1", "C-2", "C-3"}) {
            node.file("create", key, "size", 1, "street", "Spruce");
        }

        NoticeIndex.Results found = newIndex(2).search("spruce", TODAY);

        assertThat(found.notices()).extracting(Notice::key).containsExactly("C-3", "C-2");
        assertThat(found.complete()).isFalse();
    }
}
