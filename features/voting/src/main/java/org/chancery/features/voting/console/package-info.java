/** The screens of voters, trustees and polling clerks, and the public bulletin board. */
package org.chancery.features.voting.console;
