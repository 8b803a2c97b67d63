"""Power events for servers without an orchestrator, and for their containers and virtual machines."""

from simulation.machines import engine, machines, virtual
from simulation.machines.machines import Machine
from simulation.machines.room import Room


def power_gone(room: Room, machine: Machine) -> None:
    """Handle a machine's power loss, which also turns off its virtual machines."""
    for guest in room.virtual_on(machine.name):
        if guest.power != machines.OFF:
            machines.switch_off(guest, room.now)
    if machine.role == machines.VIRTUAL:
        virtual.power_gone(room, machine)
    elif machine.docker is not None:
        engine.power_gone(room, machine)


def booted(room: Room, machine: Machine) -> None:
    """Start what a machine is configured to run at boot. Its virtual machines stay off."""
    if machine.role == machines.VIRTUAL:
        virtual.booted(room, machine)
    elif machine.docker is not None:
        engine.booted(room, machine)
