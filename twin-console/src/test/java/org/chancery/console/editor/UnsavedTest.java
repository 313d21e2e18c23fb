package org.chancery.console.editor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.chancery.engine.ModelFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnsavedTest {

    private static final ModelFiles OPENED = ModelFiles.of(Map.of("a.bpmn", "a", "b.form", "b"));

    private final Unsaved unsaved = new Unsaved();

    @BeforeEach
    void type() {
        unsaved.upon(OPENED);
        unsaved.write(Map.of("a.bpmn", "mine"));
    }

    @Test
    void anothersChangeOfAnotherFileStandsInNobodysWay() {
        ModelFiles later = OPENED.with(Map.of("b.form", "theirs"));
        assertThat(unsaved.overtakenIn(later)).isEmpty();
        assertThat(unsaved.upon(later).texts()).isEqualTo(Map.of("a.bpmn", "mine", "b.form", "theirs"));
    }

    @Test
    void anothersChangeOfTheSameFileIsNotForgottenByShowingItAnew() {
        ModelFiles later = OPENED.with(Map.of("a.bpmn", "theirs"));
        unsaved.upon(later);
        assertThat(unsaved.overtakenIn(later)).containsExactly("a.bpmn");
    }

    @Test
    void aFileThatWasRemovedMeanwhileIsNotBroughtBackUnasked() {
        assertThat(unsaved.overtakenIn(ModelFiles.of(Map.of("b.form", "b")))).containsExactly("a.bpmn");
    }

    @Test
    void aSaveWhoseAnswerWasLostIsNotAnothersChange() {
        assertThat(unsaved.overtakenIn(OPENED.with(Map.of("a.bpmn", "mine")))).isEmpty();
    }

    @Test
    void whatWasSavedIsWhatTheNextChangeIsMadeUpon() {
        ModelFiles saved = OPENED.with(unsaved.texts());
        unsaved.saved();
        unsaved.write(Map.of("a.bpmn", "more"));
        assertThat(unsaved.isBehind(saved)).isFalse();
        assertThat(unsaved.overtakenIn(saved)).isEmpty();
    }
}
