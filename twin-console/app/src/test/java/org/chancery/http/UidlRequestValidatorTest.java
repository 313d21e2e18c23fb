package org.chancery.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class UidlRequestValidatorTest {

    @Test
    void largeModelIsAcceptedButNotAsManySmallValues() {
        assertThat(isValid("\"" + "[],".repeat(200_000) + "\"")).isTrue();
        assertThat(isValid("[" + "[],".repeat(200_000) + "[]]")).isFalse();
    }

    private static boolean isValid(String value) {
        return UidlRequestValidator.isValid(("{\"rpc\":[],\"x\":" + value + "}").getBytes(StandardCharsets.UTF_8));
    }
}
