package org.chancery.engine.rowimage;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

class RowSetHashTest {

    private static List<byte[]> rows(long seed) {
        Random random = new Random(seed);
        List<byte[]> rows = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            byte[] row = new byte[random.nextInt(200)];
            random.nextBytes(row);
            rows.add(row);
        }
        return rows;
    }

    private static RowSetHash of(List<byte[]> rows) {
        RowSetHash hash = new RowSetHash();
        rows.forEach(hash::add);
        return hash;
    }

    @Test
    void neitherOrderNorWhatWasRemovedMatters() {
        List<byte[]> rows = rows(1);
        RowSetHash hash = of(rows);
        List<byte[]> shuffled = new ArrayList<>(rows);
        Collections.shuffle(shuffled, new Random(2));
        RowSetHash other = of(shuffled);
        other.add(new byte[] {1});
        assertThat(other).isNotEqualTo(hash);
        other.remove(new byte[] {1});
        assertThat(other).isEqualTo(hash);
        assertThat(other.digest()).isEqualTo(hash.digest());
        shuffled.forEach(other::remove);
        assertThat(other).isEqualTo(new RowSetHash());
        assertThat(RowSetHash.of(hash.bytes())).isEqualTo(hash);
    }

    /** Independently implements the documented definition, one counter block and one sum at a time. */
    @Test
    void eachSumIsWhatTheDefinitionSays() throws Exception {
        List<byte[]> rows = rows(3);
        int[] sums = new int[RowSetHash.LENGTH / 2];
        for (byte[] row : rows) {
            Cipher block = Cipher.getInstance("AES/ECB/NoPadding");
            block.init(
                    Cipher.ENCRYPT_MODE,
                    new SecretKeySpec(MessageDigest.getInstance("SHA-256").digest(row), "AES"));
            for (int counter = 0; counter < RowSetHash.LENGTH / 16; counter++) {
                byte[] in = new byte[16];
                in[15] = (byte) counter;
                byte[] out = block.doFinal(in);
                for (int i = 0; i < 8; i++) {
                    sums[counter * 8 + i] += new BigInteger(1, new byte[] {out[2 * i], out[2 * i + 1]}).intValue();
                }
            }
        }
        byte[] bytes = of(rows).bytes();
        for (int i = 0; i < sums.length; i++) {
            int actual = (bytes[2 * i] & 0xFF) << 8 | bytes[2 * i + 1] & 0xFF;
            assertThat(actual).as("sum " + i).isEqualTo(sums[i] & 0xFFFF);
        }
    }
}
