package org.chancery.console.form;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.dom.DomEvent;
import com.vaadin.flow.internal.nodefeature.ElementListenerMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.chancery.console.form.CaseForm.Submission;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class CaseFormTest {

    private static final String FORM = """
            {"id":"f","components":[{"type":"dynamiclist","path":"holders","components":[
              {"type":"textfield","key":"holder"}]}]}""";

    /** A form that is not attached to a page and needs no translations. */
    private static final class UntranslatedForm extends CaseForm {

        @Override
        public String getTranslation(String key, Object... values) {
            return key;
        }
    }

    @Test
    void listThatWasEmptiedOnTheScreenReachesTheEngineAsAnEmptyOne() {
        CaseForm form = new UntranslatedForm();
        form.show(FORM, Map.of("holders", List.of(Map.of("holder", "李"))), Map.of(), false);
        List<Submission> received = new ArrayList<>();
        form.onSubmit(received::add);
        // The payload that form-js submits after the last entry is removed.
        ObjectNode detail = JsonMapper.builder().build().createObjectNode();
        detail.put("event.detail", """
                {"values": {}, "problems": [], "idempotencyKey": "first", "purpose": "", "emptyRows": [],
                 "hasFiles": false}""");
        form.getElement()
                .getNode()
                .getFeature(ElementListenerMap.class)
                .fireEvent(new DomEvent(form.getElement(), "form-submit", detail));
        assertThat(received).extracting(Submission::values).containsExactly(Map.of("holders", List.of()));
    }
}
