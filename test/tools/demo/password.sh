#!/bin/sh
# The demo's MOVEOUT_PASSWORD_COMMAND. All example clusters have this password.
echo example-sys
