package org.chancery.ledger.raft.subjectkeys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.TreeMap;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

/** Tests the encoding of subject key changes in the Raft log. */
class SubjectKeyChangeTest {

    private static final byte[] FIRST = new byte[32];
    private static final byte[] SECOND = "0123456789abcdef0123456789abcdef".getBytes();

    private final SubjectKeyTable table = new SubjectKeyTable();

    private void apply(long index, SubjectKeyChange change) {
        table.apply(SubjectKeyChange.decode(change.encode()), TermIndex.valueOf(1, index));
    }

    @Test
    void keysOfSeveralPersonsAreOneChangeAndReplaceNone() {
        apply(1, new SubjectKeyChange.Create(new TreeMap<>(Map.of("a", FIRST))));
        apply(2, new SubjectKeyChange.Erase("gone"));
        apply(3, new SubjectKeyChange.Create(new TreeMap<>(Map.of("a", SECOND, "b", SECOND, "gone", SECOND))));
        assertThat(table.find("a")).contains(FIRST);
        assertThat(table.find("b")).contains(SECOND);
        assertThat(table.find("gone")).isEmpty();
        assertThat(table.isErased("gone")).isTrue();
    }

    @Test
    void changeThatEndsTooEarlyOrIsOfNoKnownKindIsRejected() {
        ByteString whole = new SubjectKeyChange.Create(new TreeMap<>(Map.of("a", FIRST))).encode();
        assertThatThrownBy(() -> SubjectKeyChange.decode(whole.substring(0, 5)))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> SubjectKeyChange.decode(ByteString.copyFrom(new byte[] {1, 'x'})))
                .hasMessageContaining("unknown subject key change 'x'");
    }
}
