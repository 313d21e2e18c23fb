package org.chancery.console.form;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class TaskFormTest {

    private final TaskForm form = TaskForm.of("""
            {"components": [
              {"type": "group", "components": [
                {"type": "textfield", "key": "note", "readonly": true},
                {"type": "select", "key": "size", "label": "Size", "disabled": true,
                 "values": [{"value": "s", "label": "Small"}, {"value": "l", "label": "Large"}]}]},
              {"type": "textfield", "key": "street", "readonly": true},
              {"type": "textfield", "key": "parcel", "properties": {"lookup": "parcels", "prefill": "street=road"}}]}
            """, Map.of("size", "s"), Map.of("option.size.l", "大"));

    @Test
    void keepsOnlyInputsAndWhatALookupFills() {
        assertThat(form.readOnlyKeys()).containsExactly("note", "size");
        assertThat(form.inputSchema()).contains("parcel", "\"key\":\"street\"").doesNotContain("group", "note", "size");
    }

    @Test
    void conditionsCanStillReadRemovedFields() {
        assertThat(form.values()).isEqualTo(Map.of("note", "", "size", "s"));
    }

    @Test
    void labelsComeFromTheSchemaUnlessTheModelHasTexts() {
        assertThat(form.texts())
                .containsEntry("field.size", "Size")
                .containsEntry("option.size.s", "Small")
                .containsEntry("option.size.l", "大");
    }
}
