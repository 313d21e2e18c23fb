package org.chancery.engine.task;

/** Identifies an element of a process across all versions. */
record Step(String process, String element) {

    /** @param name a reference in that process's model: {@code check}, or {@code permit/check} for another process */
    static Step named(String name, String process) {
        int slash = name.indexOf('/');
        return slash < 0 ? new Step(process, name) : new Step(name.substring(0, slash), name.substring(slash + 1));
    }
}
