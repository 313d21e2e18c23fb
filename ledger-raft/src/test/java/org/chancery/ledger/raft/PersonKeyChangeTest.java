package org.chancery.ledger.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

/** Tests the encoding of subject key changes in the Raft log. */
class PersonKeyChangeTest {

    private static final byte[] FIRST = new byte[32];
    private static final byte[] SECOND = "0123456789abcdef0123456789abcdef".getBytes();

    private final PersonKeyTable table = new PersonKeyTable();

    private void apply(long index, PersonKeyChange change) {
        table.apply(PersonKeyChange.decode(change.encode()), TermIndex.valueOf(1, index));
    }

    @Test
    void keysOfSeveralPersonsAreOneChangeAndReplaceNone() {
        apply(1, new PersonKeyChange.Create(new TreeMap<>(Map.of("a", FIRST))));
        apply(2, new PersonKeyChange.Erase("gone"));
        apply(3, new PersonKeyChange.Create(new TreeMap<>(Map.of("a", SECOND, "b", SECOND, "gone", SECOND))));
        assertThat(table.find("a")).contains(FIRST);
        assertThat(table.find("b")).contains(SECOND);
        assertThat(table.find("gone")).isEmpty();
        assertThat(table.erased("gone")).isTrue();
    }

    @Test
    void aChangeThatEndsTooEarlyOrIsOfNoKnownKindIsRefused() {
        ByteString whole = new PersonKeyChange.Create(new TreeMap<>(Map.of("a", FIRST))).encode();
        assertThatThrownBy(() -> PersonKeyChange.decode(whole.substring(0, 5)))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> PersonKeyChange.decode(ByteString.copyFrom(new byte[] {1, 'x'})))
                .hasMessageContaining("unknown subject key change 'x'");
    }
}
