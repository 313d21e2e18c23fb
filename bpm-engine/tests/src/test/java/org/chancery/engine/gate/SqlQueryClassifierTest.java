package org.chancery.engine.gate;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests that keywords inside string literals and quoted identifiers of any length are ignored. */
class SqlQueryClassifierTest {

    @Test
    void textsAndNamesAreReadWhole() {
        String words = " insert into x ";
        assertThat(SqlQueryClassifier.isReadOnly("select 'it''s" + words + "' from \"a\"\"b" + words + "\""))
                .isTrue();
        assertThat(SqlQueryClassifier.isReadOnly("select 'it''s' from (insert into x) y"))
                .isFalse();
        assertThat(SqlQueryClassifier.isReadOnly("select '" + "''x".repeat(100_000) + words + "'"))
                .isTrue();
        assertThat(SqlQueryClassifier.isReadOnly("select \"" + "\"\"x".repeat(100_000) + words + "\" from y"))
                .isTrue();
    }
}
