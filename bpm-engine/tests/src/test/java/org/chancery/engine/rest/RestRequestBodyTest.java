package org.chancery.engine.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RestRequestBodyTest {

    /** The engine distinguishes an emptied list from an omitted one. */
    @Test
    void emptyListIsSentAsOneAndWhatIsMissingIsNot() throws Exception {
        RestRequestBody body = new RestRequestBody(new ObjectMapper().readTree("""
                {"variables":{"holders":{"value":[]},"plans":{"value":"奶"}}}"""));
        assertThat(body.variables()).isEqualTo(Map.of("holders", List.of(), "plans", "奶"));
    }
}
