package org.chancery.console.cases;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BpmnElementClassifierTest {

    private static final BpmnElementClassifier ELEMENTS = BpmnElementClassifier.parse("""
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"><process id="p">
              <startEvent id="applied"/>
              <userTask id="work"/>
              <serviceTask id="issue"/>
              <subProcess id="clock">
                <startEvent id="clockBegins"/>
                <endEvent id="clockEnds"/>
              </subProcess>
              <boundaryEvent id="tooLate"><timerEventDefinition/></boundaryEvent>
              <intermediateCatchEvent id="told"><messageEventDefinition/></intermediateCatchEvent>
              <parallelGateway id="all"/>
              <endEvent id="granted"/>
            </process></definitions>
            """);

    @Test
    void clocksAndJoinsOnlyWait() {
        assertThat(ELEMENTS.passiveEvents()).containsExactly("tooLate");
        assertThat(ELEMENTS.isPassive("tooLate")).isTrue();
        assertThat(ELEMENTS.isPassive("all")).isTrue();
        assertThat(ELEMENTS.isPassive("work")).isFalse();
        assertThat(ELEMENTS.isPassive("told")).isFalse();
    }

    @Test
    void businessStepsAreShownAndTechnicalOnesAreNot() {
        assertThat("applied work issue tooLate granted".split(" ")).allMatch(ELEMENTS::isEndVisible);
        assertThat("p all clock clockBegins clockEnds".split(" ")).noneMatch(ELEMENTS::isEndVisible);
        assertThat(ELEMENTS.isStartVisible("work")).isTrue();
        assertThat(ELEMENTS.isStartVisible("issue")).isFalse();
        assertThat(ELEMENTS.isStartVisible("tooLate")).isFalse(); // a running timer has not expired yet
        assertThat(ELEMENTS.isCancellationVisible("tooLate")).isFalse();
    }

    @Test
    void invalidXmlHasNoElements() {
        assertThat(BpmnElementClassifier.parse("<definitions>")).isEqualTo(BpmnElementClassifier.parse(""));
    }
}
