package org.chancery.engine.task;

/** An element of a process, in any of its versions. */
record Step(String process, String element) {

    /** @param name as a model of that process writes it: {@code check}, or {@code permit/check} of another one */
    static Step named(String name, String process) {
        int slash = name.indexOf('/');
        return slash < 0 ? new Step(process, name) : new Step(name.substring(0, slash), name.substring(slash + 1));
    }
}
