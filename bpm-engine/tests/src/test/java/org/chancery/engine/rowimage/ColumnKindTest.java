package org.chancery.engine.rowimage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** I3: a bound value reaches the row image, and from there a replica, exactly as the database stores it. */
class ColumnKindTest {

    /** For each column type, values that a narrower representation would change. */
    static List<Arguments> values() {
        return List.of(
                arguments("character varying", List.of("", " padded ", "企业\uD83D\uDE00")),
                arguments("bigint", List.of(Long.MIN_VALUE, Long.MAX_VALUE, (1L << 53) + 1, -1, "9007199254740993")),
                arguments("boolean", List.of(true, false, 1, 0, "true")),
                arguments(
                        "double precision",
                        List.of(
                                0.1,
                                Math.nextUp(1.0),
                                Double.MIN_VALUE,
                                -Double.MAX_VALUE,
                                123_456_789L,
                                new BigDecimal("1234567.89"),
                                "0.1")),
                arguments(
                        "timestamp",
                        List.of(
                                LocalDateTime.parse("2026-03-09T09:00:00.123456"),
                                LocalDateTime.parse("1969-12-31T23:59:59.999999"),
                                LocalDateTime.parse("9999-12-31T23:59:59.000001"))),
                arguments("binary varying", List.of(new byte[0], new byte[] {0, -1, -128, 0})));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("values")
    void imageAndReplicaHoldWhatTheDatabaseStores(String type, List<Object> values) throws SQLException {
        ColumnKind kind = ColumnKind.of("T", "C", type);
        try (Connection connection = DriverManager.getConnection("jdbc:h2:mem:");
                PreparedStatement query =
                        connection.prepareStatement("select cast(? as %1$s), cast(? as %1$s)".formatted(type))) {
            for (Object value : values) {
                Object image = kind.normalise(value);
                query.setObject(1, value);
                kind.bind(query, 2, image);
                try (ResultSet row = query.executeQuery()) {
                    row.next();
                    assertThat(image).as("image of %s", value).isEqualTo(kind.read(row, 1));
                    assertThat(kind.read(row, 2)).as("replica of %s", value).isEqualTo(image);
                }
            }
        }
    }
}
