package org.chancery.console.editor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.chancery.engine.api.model.ModelFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnsavedChangesTest {

    private static final ModelFiles OPENED = ModelFiles.of(Map.of("a.bpmn", "a", "b.form", "b"));

    private final UnsavedChanges unsaved = new UnsavedChanges();

    @BeforeEach
    void editFile() {
        unsaved.rebase(OPENED);
        unsaved.putAll(Map.of("a.bpmn", "mine"));
    }

    @Test
    void concurrentChangeOfAnotherFileIsNoConflict() {
        ModelFiles later = OPENED.with(Map.of("b.form", "theirs"));
        assertThat(unsaved.findConflicts(later)).isEmpty();
        assertThat(unsaved.rebase(later).texts()).isEqualTo(Map.of("a.bpmn", "mine", "b.form", "theirs"));
    }

    @Test
    void anothersChangeOfTheSameFileIsNotForgottenByShowingItAgain() {
        ModelFiles later = OPENED.with(Map.of("a.bpmn", "theirs"));
        unsaved.rebase(later);
        assertThat(unsaved.findConflicts(later)).containsExactly("a.bpmn");
    }

    @Test
    void fileThatWasRemovedMeanwhileIsNotBroughtBackUnasked() {
        assertThat(unsaved.findConflicts(ModelFiles.of(Map.of("b.form", "b")))).containsExactly("a.bpmn");
    }

    @Test
    void saveWhoseAnswerWasLostIsNotAnothersChange() {
        assertThat(unsaved.findConflicts(OPENED.with(Map.of("a.bpmn", "mine")))).isEmpty();
    }

    @Test
    void savedTextIsTheBaseOfTheNextChange() {
        ModelFiles saved = OPENED.with(unsaved.files());
        unsaved.markSaved();
        unsaved.putAll(Map.of("a.bpmn", "more"));
        assertThat(unsaved.isStale(saved)).isFalse();
        assertThat(unsaved.findConflicts(saved)).isEmpty();
    }
}
