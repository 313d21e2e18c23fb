package org.chancery.console.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LabelRoomTest {

    private static final String SHAPE = """
            <dc:Bounds x="10" y="20" width="36" height="36" />
            <bpmndi:BPMNLabel>
              <dc:Bounds x="%s" y="60" width="%s" height="14" /></bpmndi:BPMNLabel>""";

    @Test
    void aNarrowLabelGrowsAroundItsMiddleAndItsShapeStays() {
        assertThat(LabelRoom.widened(SHAPE.formatted(17, 23))).isEqualTo(SHAPE.formatted(-5.5, 68));
    }

    @Test
    void aWideLabelStays() {
        assertThat(LabelRoom.widened(SHAPE.formatted(0, 90))).isEqualTo(SHAPE.formatted(0, 90));
    }
}
