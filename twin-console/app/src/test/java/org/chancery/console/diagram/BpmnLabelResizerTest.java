package org.chancery.console.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BpmnLabelResizerTest {

    private static final String SHAPE = """
            <dc:Bounds x="10" y="20" width="36" height="36" />
            <bpmndi:BPMNLabel>
              <dc:Bounds x="%s" y="60" width="%s" height="14" /></bpmndi:BPMNLabel>""";

    @Test
    void narrowLabelGrowsAroundItsMiddleAndItsShapeStays() {
        assertThat(BpmnLabelResizer.widen(SHAPE.formatted(17, 23))).isEqualTo(SHAPE.formatted(-5.5, 68));
    }

    @Test
    void aWideLabelStays() {
        assertThat(BpmnLabelResizer.widen(SHAPE.formatted(0, 90))).isEqualTo(SHAPE.formatted(0, 90));
    }
}
