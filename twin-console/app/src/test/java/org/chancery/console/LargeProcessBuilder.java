package org.chancery.console;

/** Generates a process of any size, laid out in rows. */
final class LargeProcessBuilder {

    private static final int TASKS_PER_ROW = 25;

    private LargeProcessBuilder() {}

    /** Returns a sequence of this many tasks, with ids starting at {@code t0}. */
    static String of(int tasks) {
        StringBuilder steps = new StringBuilder();
        StringBuilder shapes = new StringBuilder();
        for (int i = 0; i < tasks; i++) {
            steps.append("<userTask id=\"t%1$d\" name=\"Step %1$d\" />\n".formatted(i));
            shapes.append("""
                    <d:BPMNShape id="t%1$d-shape" bpmnElement="t%1$d">
                    <dc:Bounds x="%2$d" y="%3$d" width="100" height="80" /></d:BPMNShape>
                    """.formatted(i, x(i), y(i)));
        }
        for (int i = 1; i < tasks; i++) {
            steps.append("<sequenceFlow id=\"f%1$d\" sourceRef=\"t%2$d\" targetRef=\"t%1$d\" />\n".formatted(i, i - 1));
            shapes.append("""
                    <d:BPMNEdge id="f%1$d-edge" bpmnElement="f%1$d">
                    <di:waypoint x="%2$d" y="%3$d" /><di:waypoint x="%4$d" y="%5$d" /></d:BPMNEdge>
                    """.formatted(i, x(i - 1) + 100, y(i - 1) + 40, x(i), y(i) + 40));
        }
        return """
                <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="long-definitions" targetNamespace="long"
                xmlns:d="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC"
                xmlns:di="http://www.omg.org/spec/DD/20100524/DI"><process id="long" isExecutable="true">%s</process>
                <d:BPMNDiagram id="diagram"><d:BPMNPlane id="plane" bpmnElement="long">%s</d:BPMNPlane></d:BPMNDiagram>
                </definitions>
                """.formatted(steps, shapes);
    }

    private static int x(int task) {
        return task % TASKS_PER_ROW * 150;
    }

    private static int y(int task) {
        return task / TASKS_PER_ROW * 160;
    }
}
