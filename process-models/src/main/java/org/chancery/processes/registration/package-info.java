/** Business registration (企业开办): the registration, followed by six departments in parallel. */
package org.chancery.processes.registration;
